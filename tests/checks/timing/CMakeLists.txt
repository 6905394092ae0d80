# No test asserts on the clock. `run` makes figures for the benchmarks of what the tests report instead.
add_test(NAME no_clock_assertions COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/check")
add_test(NAME timing_scripts COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/test_timing" "$<TARGET_FILE:test_keys>")
set_tests_properties(no_clock_assertions timing_scripts PROPERTIES LABELS unit TIMEOUT 300)
