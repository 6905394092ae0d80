# The rules of the house, checked on the sources and on a program that links all of core and the subcommands.
add_executable(corelink corelink.cpp)
target_link_libraries(corelink PRIVATE etcdscope_options Qt6::Core)
file(GLOB modules RELATIVE "${CMAKE_SOURCE_DIR}/core" "${CMAKE_SOURCE_DIR}/core/*")
foreach(module ${modules} ui_text verbs)
  if(TARGET etcdscope_${module})
    target_sources(corelink PRIVATE "$<TARGET_OBJECTS:etcdscope_${module}>") # all of it, needed or not
    target_link_libraries(corelink PRIVATE etcdscope_${module})
  endif()
endforeach()

etcdscope_tests(layers SOURCES layerrules.cpp layerrules.h roomfile.cpp roomfile.h sourcetext.cpp sourcetext.h)
target_compile_definitions(test_layers PRIVATE PROJECT_ROOT="${CMAKE_SOURCE_DIR}" CORE_LINK="$<TARGET_FILE:corelink>")
add_dependencies(test_layers corelink)
etcdscope_test_classes(layers CLASSES layers LABELS unit)
