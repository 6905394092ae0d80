# ctest reads this folder last, so schedule.cmake can set properties of all tests. It cannot list them itself.
set(allTests)
set(unvisited "${CMAKE_SOURCE_DIR}/tests")
while(unvisited)
  list(POP_FRONT unvisited folder)
  get_directory_property(tests DIRECTORY "${folder}" TESTS)
  get_directory_property(subfolders DIRECTORY "${folder}" SUBDIRECTORIES)
  list(APPEND allTests ${tests})
  list(APPEND unvisited ${subfolders})
endwhile()
file(CONFIGURE OUTPUT alltests.cmake CONTENT "set(allTests ${allTests})\n")
set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES "${CMAKE_CURRENT_BINARY_DIR}/alltests.cmake"
                                "${CMAKE_CURRENT_SOURCE_DIR}/schedule.cmake")
set_property(DIRECTORY "${CMAKE_SOURCE_DIR}/tests" PROPERTY TEST_INCLUDE_FILES "${CMAKE_CURRENT_SOURCE_DIR}/gate.cmake")
