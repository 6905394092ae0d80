# The rules of the layers, checked on the sources and on a program that links all of core and the subcommands.
add_executable(corelink corelink.cpp)
target_link_libraries(corelink PRIVATE etcdscope_options Qt6::Core)
get_property(modules GLOBAL PROPERTY ETCDSCOPE_MODULES)
list(FILTER modules INCLUDE REGEX "^etcdscope_(core_|app_|ui_text$)")
foreach(module ${modules})
  target_sources(corelink PRIVATE "$<TARGET_OBJECTS:${module}>") # all of it, needed or not
  target_link_libraries(corelink PRIVATE ${module})
endforeach()

etcdscope_tests(layers SOURCES layerrules.cpp layerrules.h modulefile.cpp modulefile.h sourcetext.cpp sourcetext.h
                               spreadclasses.cpp spreadclasses.h)
target_compile_definitions(test_layers PRIVATE PROJECT_ROOT="${CMAKE_SOURCE_DIR}" CORE_LINK="$<TARGET_FILE:corelink>")
add_dependencies(test_layers corelink)
etcdscope_test_classes(layers CLASSES layers LABELS unit)
