etcdscope_tests(store USES core/base core/client/net core/client/rpc core/client/v3 core/client/v2 core/store testdoubles testsupport LIBRARIES etcdscope_proto Qt6::Network)
etcdscope_test_classes(
  store
  CLASSES
  keyrange
  keyranges
  LABELS
  unit)
