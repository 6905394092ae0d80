etcdscope_tests(coordination USES core/base core/values/kubernetes core/store core/coordination)
etcdscope_test_classes(coordination CLASSES leaseclock lockshapes LABELS unit)
