# The order of the rooms is in docs/architecture.md; tests/layers holds them to it.
foreach(room base text logs kubernetes values validation preferences net rpc store v3 v2 snapshot keys query edit transactions history watch tables apps
             replace transfer objects datadir coordination cluster maintenance access tunnel profiles
             session usage timeline commands diagnosis keychain playground models)
  if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${room}/CMakeLists.txt")
    add_subdirectory(${room})
  endif()
endforeach()
