etcdscope_tests(transfer USES base text values store transfer)
etcdscope_test_classes(transfer CLASSES folders jsonimport LABELS unit)
