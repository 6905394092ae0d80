# Every folder that holds tests brings its own list.
set(folders support layers packages translations docs lint verdict timing delays unit integration trust slowlink ui verbs faults recovery kubernetes person bench fuzz seeds schedule)
if(WIN32)
  set(folders support unit) # the others need programs of Linux; tests/windows tries the installed program instead
endif()
if(NOT WIN32)
  # These are not in tests/schedule, because ctest applies the schedule before it reads that folder's own tests.
  # Given the absolute path of the build, tests/schedule/targets would build the programs for them.
  set(schedule "${CMAKE_CURRENT_SOURCE_DIR}/schedule")
  add_test(NAME changed_selection COMMAND "${schedule}/test_changed" . WORKING_DIRECTORY "${CMAKE_BINARY_DIR}")
  add_test(NAME schedule COMMAND "${schedule}/test_schedule" . WORKING_DIRECTORY "${CMAKE_BINARY_DIR}")
  set_tests_properties(changed_selection schedule PROPERTIES LABELS unit TIMEOUT 300)
endif()
foreach(folder ${folders})
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
