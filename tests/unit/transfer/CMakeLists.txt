etcdscope_tests(transfer USES base text values store transfer preferences keys query)
etcdscope_test_classes(transfer CLASSES folders jsonimport matchingsource textformats textroundtrips LABELS unit)
