# Also for core/cluster/access and core/cluster/maintenance, which have too few classes of tests for a program each.
etcdscope_tests(cluster USES core/base core/store core/cluster/health core/cluster/access core/cluster/maintenance)
etcdscope_test_classes(cluster CLASSES accessrules checkup conclusions evidence findings forecast memberdiff peerview remotemonitor snapshotsave LABELS unit)
etcdscope_test_classes(cluster CLASSES quorum LABELS unit) # it goes through every graph
