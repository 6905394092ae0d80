etcdscope_tests(profiles SOURCES pastedtexts.cpp pastedtexts.h profilefixture.h USES core/base core/client/net core/client/rpc core/connections/profiles testsupport LIBRARIES Qt6::Network)
etcdscope_test_classes(profiles CLASSES certificatesearch etcdctloptions pastedtexts profilefile profileimport profilestore secretkeeper LABELS unit)
