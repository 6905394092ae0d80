# A person's day in the real window. Where a package is missing it is skipped; ./dev test installs them.
add_test(NAME person COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" "$<TARGET_FILE:etcdscope>")
# Its nine parts run side by side, and keep about two cores busy.
set_tests_properties(person PROPERTIES LABELS person SKIP_RETURN_CODE 77 TIMEOUT 2400 PROCESSORS 10)
add_test(NAME one_edit COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" "$<TARGET_FILE:etcdscope>" editing.change_one_digit)
set_tests_properties(one_edit PROPERTIES LABELS person SKIP_RETURN_CODE 77 TIMEOUT 300)
