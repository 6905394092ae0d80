etcdscope_tests(timeline USES base text logs store keys cluster timeline testsupport LIBRARIES Qt6::Network)
etcdscope_test_classes(timeline CLASSES revisionclock LABELS unit)
