# Seeded certificate sets on a real etcd, with etcdctl as the judge.
etcdscope_tests(
  trust
  SOURCES
  certificatesets.cpp
  certificatesets.h
  USES
  core/base
  core/client/net
  core/connections/session
  core/connections/diagnosis
  testsupport
  LIBRARIES
  OpenSSL::Crypto)
etcdscope_test_classes(trust CLASSES certificatesets LABELS integration)
target_compile_definitions(test_trust PRIVATE ETCDSCOPE_CLI_PROGRAM="$<TARGET_FILE:etcdscope-cli>")
add_dependencies(test_trust etcdscope-cli)
