# Our core against real etcd servers behind a slow link.
etcdscope_tests(
  slowlink
  SOURCES
  fakekine.h
  remotecluster.h
  slowlink.cpp
  slowlink.h
  USES
  core/base
  core/client/net
  core/client/rpc
  core/client/v3
  core/store
  core/keys/feed
  core/keys/index
  core/keys/search
  core/keys/query
  core/edit/writes
  core/history/revisions
  core/history/watch
  core/coordination
  core/cluster/access
  core/cluster/health
  core/connections/session
  core/connections/diagnosis
  core/analysis/usage
  core/apps/tables
  core/analysis/timeline
  core/playground
  testsupport
  testdoubles
  LIBRARIES
  etcdscope_proto
  PkgConfig::Nghttp2
  Qt6::Network)
etcdscope_test_classes(slowlink CLASSES slowtransport lagging pausedlocks roundtrips slowbulk LABELS integration)
etcdscope_test_classes(slowlink CLASSES kine proxynamespace LABELS integration)
