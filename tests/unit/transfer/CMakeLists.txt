etcdscope_tests(transfer USES base text values store transfer preferences)
etcdscope_test_classes(transfer CLASSES folders jsonimport textformats textroundtrips LABELS unit)
