etcdscope_tests(v3 USES core/base core/client/net core/client/rpc core/client/v3 core/playground testdoubles testsupport LIBRARIES etcdscope_proto Qt6::Network)
etcdscope_test_classes(v3 CLASSES kv range rangestream v3access v3store watch LABELS unit)
etcdscope_test_classes(v3 CLASSES v3etcd LABELS integration)
