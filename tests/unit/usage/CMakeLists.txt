etcdscope_tests(usage USES base text values preferences store keys query usage)
etcdscope_test_classes(usage CLASSES usagerows LABELS unit)
