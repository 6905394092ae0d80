add_executable(playgroundowner playgroundowner.cpp)
target_link_libraries(playgroundowner PRIVATE etcdscope_options Qt6::Core etcdscope_core_playground)
etcdscope_quick_build(playgroundowner)

etcdscope_tests(playground SOURCES temporaryplace.h USES core/base core/playground testsupport LIBRARIES Qt6::Network)
target_compile_definitions(test_playground PRIVATE PLAYGROUND_OWNER="$<TARGET_FILE:playgroundowner>"
                                                   SAMPLE_FILES="${CMAKE_SOURCE_DIR}/resources/playground")
add_dependencies(test_playground playgroundowner)
etcdscope_test_classes(playground CLASSES playground LABELS integration)
etcdscope_test_classes(playground CLASSES playgroundfolder sampledata LABELS unit)
