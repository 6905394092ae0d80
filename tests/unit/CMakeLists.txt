# One folder a room of core, and one for the program on a console.
foreach(room base text logs net rpc v3 v2 store snapshot keys query edit coordination cluster values validation apps kubernetes profiles session keychain playground tunnel models transfer objects usage timeline datadir console)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${room}/CMakeLists.txt")
    add_subdirectory(${room})
  endif()
endforeach()
