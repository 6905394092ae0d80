add_test(NAME translations COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/check" "$<TARGET_FILE:Qt6::lupdate>")
set_tests_properties(translations PROPERTIES LABELS unit TIMEOUT 300)
