# Every folder that holds tests brings its own list.
set(folders support layers packages translations docs lint verdict timing delays unit integration trust slowlink ui verbs faults recovery kubernetes person bench fuzz seeds schedule)
if(WIN32)
  set(folders support unit) # the others need programs of Linux; tests/windows tries the installed program instead
endif()
foreach(folder ${folders})
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
