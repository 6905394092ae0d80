etcdscope_tests(logs USES base text logs testsupport LIBRARIES Qt6::Network)
etcdscope_test_classes(logs CLASSES logline logdigest LABELS unit)
