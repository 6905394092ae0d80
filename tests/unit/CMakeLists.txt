# One folder a room of core.
foreach(room base text logs net rpc v3 v2 store snapshot keys query edit coordination cluster values kubernetes profiles session keychain playground models transfer objects usage timeline datadir)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${room}/CMakeLists.txt")
    add_subdirectory(${room})
  endif()
endforeach()
