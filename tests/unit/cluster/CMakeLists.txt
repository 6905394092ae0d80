etcdscope_tests(cluster USES base store cluster)
etcdscope_test_classes(cluster CLASSES findings LABELS unit)
