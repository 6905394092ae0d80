# The rules of the house, checked on the sources and on a program that links all of core and nothing else.
add_executable(corelink corelink.cpp)
target_link_libraries(corelink PRIVATE etcdscope_options Qt6::Core)
foreach(room base text net rpc v3 v2 store keys values preferences query kubernetes edit coordination cluster tunnel profiles session snapshot history usage commands diagnosis keychain playground models)
  if(TARGET etcdscope_${room})
    target_sources(corelink PRIVATE "$<TARGET_OBJECTS:etcdscope_${room}>") # all of it, needed or not
    target_link_libraries(corelink PRIVATE etcdscope_${room})
  endif()
endforeach()

etcdscope_tests(layers SOURCES layerrules.cpp layerrules.h roomfile.cpp roomfile.h sourcetext.cpp sourcetext.h)
target_compile_definitions(test_layers PRIVATE PROJECT_ROOT="${CMAKE_SOURCE_DIR}" CORE_LINK="$<TARGET_FILE:corelink>")
add_dependencies(test_layers corelink)
etcdscope_test_classes(layers CLASSES layers LABELS unit TIMEOUT 400)
