# Against a real kube-apiserver. The test skips where there is none.
etcdscope_tests(
  apiserver
  SOURCES
  apiserver.cpp
  apiserver.h
  USES
  core/base
  core/client/net
  core/values/content
  core/store
  core/keys/feed
  core/keys/index
  core/keys/search
  core/keys/query
  core/edit/writes
  core/kubernetes
  core/connections/session
  core/analysis/timeline
  core/connections/diagnosis
  testsupport
  LIBRARIES
  Qt6::Network)
target_compile_definitions(test_apiserver PRIVATE ETCDSCOPE_PROGRAM="$<TARGET_FILE:etcdscope>"
                                                  ETCDSCOPE_OBJECTS="${CMAKE_CURRENT_SOURCE_DIR}/objects.yaml")
add_dependencies(test_apiserver etcdscope)
etcdscope_test_classes(apiserver CLASSES apiserver LABELS integration TIMEOUT 900)
