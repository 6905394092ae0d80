# ctest reads this folder last, so schedule.cmake can set properties of all tests.
set_directory_properties(PROPERTIES TEST_INCLUDE_FILES "${CMAKE_CURRENT_SOURCE_DIR}/schedule.cmake")
