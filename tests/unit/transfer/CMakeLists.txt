etcdscope_tests(transfer USES base text store transfer)
etcdscope_test_classes(transfer CLASSES folders LABELS unit)
