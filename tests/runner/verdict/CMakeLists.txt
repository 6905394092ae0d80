# ./dev test runs ctest, and judges its skips and failures, with the scripts in this folder.
add_test(NAME verdict COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/test_judge" "${CMAKE_CTEST_COMMAND}")
set_tests_properties(verdict PROPERTIES LABELS unit TIMEOUT 300)
