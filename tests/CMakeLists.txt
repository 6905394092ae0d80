# Every folder that holds tests brings its own list.
set(folders support checks/* packages unit essentials integration integration/* ui cli faults faults/recovery bench fuzz
            runner/delays runner/seeds runner/verdict)
if(WIN32)
  set(folders support unit) # the others need programs of Linux; tests/packages/windows tries the installed program instead
endif()
if(NOT WIN32)
  # These are not in tests/runner/schedule, because ctest applies the schedule before it reads that folder's own tests.
  # Given the absolute path of the build, tests/runner/schedule/targets would build the programs for them.
  set(schedule "${CMAKE_CURRENT_SOURCE_DIR}/runner/schedule")
  add_test(NAME changed_selection COMMAND "${schedule}/test_changed" . WORKING_DIRECTORY "${CMAKE_BINARY_DIR}")
  add_test(NAME schedule COMMAND "${schedule}/test_schedule" . WORKING_DIRECTORY "${CMAKE_BINARY_DIR}")
  set_tests_properties(changed_selection schedule PROPERTIES LABELS unit TIMEOUT 300)
endif()
etcdscope_add_folders(${folders})
if(NOT WIN32)
  add_subdirectory(runner/schedule) # last, because it lists the tests of all others
endif()
