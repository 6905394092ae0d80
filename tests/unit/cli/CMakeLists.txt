# The program itself on pipes, files and a console. It stands here because these tests run on Windows too.
etcdscope_tests(console SOURCES programfixture.h)
target_compile_definitions(test_console PRIVATE PROGRAM_FOLDER="${CMAKE_BINARY_DIR}")
add_dependencies(test_console etcdscope)
etcdscope_test_classes(console CLASSES programstreams LABELS unit)
if(WIN32)
  etcdscope_test_classes(console CLASSES windowsconsole LABELS unit)
endif()
