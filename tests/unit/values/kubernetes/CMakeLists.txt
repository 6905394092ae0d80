etcdscope_tests(kubernetes USES core/base core/values/kubernetes)
etcdscope_test_classes(kubernetes CLASSES resourcepath storedobject LABELS unit)
