etcdscope_tests(usage USES base text values preferences store keys query cluster usage)
etcdscope_test_classes(usage CLASSES usagerows writerates LABELS unit)
