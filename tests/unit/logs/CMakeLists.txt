etcdscope_tests(logs USES base text logs testsupport LIBRARIES Qt6::Network)
