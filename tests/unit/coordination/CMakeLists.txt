etcdscope_tests(coordination USES base kubernetes store coordination)
etcdscope_test_classes(coordination CLASSES leaseclock lockshapes LABELS unit)
