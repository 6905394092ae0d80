etcdscope_tests(kubernetes USES base kubernetes)
etcdscope_test_classes(kubernetes CLASSES resourcepath storedobject LABELS unit)
