# Every folder that holds tests brings its own list.
foreach(folder support layers packages translations docs lint verdict timing unit integration ui verbs kubernetes person bench fuzz)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
