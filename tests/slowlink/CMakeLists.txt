# Our core against real etcd servers behind a slow link.
etcdscope_tests(
  slowlink
  SOURCES
  fakekine.h
  remotecluster.h
  slowlink.cpp
  slowlink.h
  USES
  base
  net
  rpc
  v3
  store
  keys
  query
  edit
  history
  watch
  coordination
  access
  cluster
  session
  diagnosis
  usage
  tables
  timeline
  playground
  testsupport
  testdoubles
  LIBRARIES
  etcdscope_proto
  PkgConfig::Nghttp2
  Qt6::Network)
etcdscope_test_classes(slowlink CLASSES slowtransport lagging pausedlocks roundtrips slowbulk LABELS integration)
etcdscope_test_classes(slowlink CLASSES kine proxynamespace LABELS integration)
etcdscope_long_tests(tst_lagging tst_pausedlocks tst_roundtrips tst_slowbulk) # tst_slowtransport is the short case
