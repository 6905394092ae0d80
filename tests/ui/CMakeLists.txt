# One folder a room of ui.
foreach(folder widgets query replace keys log locks connections tunnel objects timeline traffic datadir review targets walk window)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt")
    add_subdirectory(${folder})
  endif()
endforeach()
