add_executable(standin standin.cpp)
target_link_libraries(standin PRIVATE etcdscope_options Qt6::Core Qt6::Network etcdscope_core_base)
etcdscope_quick_build(standin)

etcdscope_tests(tunnelprograms USES core/base core/client/tunnel testsupport LIBRARIES Qt6::Network)
target_compile_definitions(test_tunnelprograms PRIVATE STAND_IN="$<TARGET_FILE:standin>")
add_dependencies(test_tunnelprograms standin)
etcdscope_test_classes(tunnelprograms CLASSES childprocess sshlog tunnelprograms LABELS unit)
