etcdscope_tests(transfer USES base text values store transfer preferences keys query edit)
etcdscope_test_classes(transfer CLASSES folders ignorerules jsonimport matchingsource textformats textroundtrips LABELS unit)
