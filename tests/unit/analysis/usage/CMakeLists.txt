etcdscope_tests(usage USES core/base core/text core/values/content core/values/preferences core/store core/keys/feed core/keys/index core/keys/search core/keys/query core/cluster/health core/analysis/usage)
etcdscope_test_classes(usage CLASSES usagerows writerates LABELS unit)
