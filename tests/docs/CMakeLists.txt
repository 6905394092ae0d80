add_test(NAME docs_links COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/links")
add_test(NAME docs_modules COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/modules")
set_tests_properties(docs_links docs_modules PROPERTIES LABELS unit TIMEOUT 120)
