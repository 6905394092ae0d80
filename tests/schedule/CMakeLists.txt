# ctest reads this folder last, so schedule.cmake can set properties of all tests.
set_directory_properties(PROPERTIES TEST_INCLUDE_FILES "${CMAKE_CURRENT_SOURCE_DIR}/schedule.cmake")

# Given the absolute path of the build, tests/schedule/targets would build the programs for this test.
add_test(NAME changed_selection COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/test_changed" . WORKING_DIRECTORY "${CMAKE_BINARY_DIR}")
set_tests_properties(changed_selection PROPERTIES LABELS unit TIMEOUT 120)
