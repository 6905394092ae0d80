etcdscope_tests(cluster USES core/cluster/health core/cluster/access core/cluster/maintenance ui/text)
etcdscope_test_classes(cluster CLASSES accessrules checkup clustermap conclusions evidence findings forecast memberdiff peerview remotemonitor snapshotsave LABELS unit)
etcdscope_test_classes(cluster CLASSES quorum LABELS unit) # it goes through every graph
