etcdscope_tests(kubernetes USES base kubernetes)
etcdscope_test_classes(kubernetes CLASSES storedobject LABELS unit)
