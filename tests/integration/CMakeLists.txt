# Our core against real etcd servers that the tests start themselves. Those of the v2 API skip where etcd has none.
etcdscope_tests(
  integration
  SOURCES
  bulkfixture.h
  bulkjob.h
  clustercontents.h
  tst_bulkfaults.cpp
  faultfixture.h
  faultwriter.cpp
  faultwriter.h
  httpfront.cpp
  httpfront.h
  pythonlock.h
  sessionfixture.h
  storefixture.h
  v2fixture.h
  v2lockfixture.h
  watchrecord.cpp
  watchrecord.h
  written.h
  USES
  base
  net
  rpc
  v3
  v2
  store
  snapshot
  datadir
  keys
  query
  edit
  history
  preferences
  apps
  coordination
  transactions
  transfer
  replace
  session
  diagnosis
  usage
  playground
  testsupport
  LIBRARIES
  etcdscope_proto
  Qt6::Network)
etcdscope_test_classes(
  integration
  CLASSES
  accessrights
  authentication
  bulkcopy
  bulkdelete
  connection
  failover
  faultscluster
  faultsload
  faultswatch
  firstrows
  hostileserver
  keywriter
  livefeed
  liveusage
  olderport
  ondemand
  prefixsearch
  proxies
  querysearch
  secondopening
  sessionfaults
  v2admin
  v2cluster
  v2interop
  v2keys
  v2keystore
  v2leaderloss
  v2livefeed
  v2lockfaults
  v2locks
  v2session
  v3keystore
  v3locks
  leases
  LABELS
  integration)
etcdscope_test_classes(integration CLASSES liveapps v2writing watchrecord LABELS integration)
etcdscope_test_classes(integration CLASSES exactusage killedwrites snapshotfile LABELS integration)
etcdscope_test_classes(integration CLASSES olderservers writeconnections LABELS integration)
add_test(NAME bulk_faults COMMAND test_integration tst_bulkfaults everyJobWithEveryFault)
add_test(NAME one_bulk_fault COMMAND test_integration tst_bulkfaults oneCaseOfEachFault aRangeDeleteSparesOlderKeysThatCameBack
                                     aResumedCopyLeavesLaterChangesAlone)
set_tests_properties(bulk_faults one_bulk_fault PROPERTIES LABELS integration SKIP_RETURN_CODE 77 TIMEOUT 1800 ENVIRONMENT
                                                           QTEST_FUNCTION_TIMEOUT=1800000)
# The campaigns of seeded faults. tst_faultscluster stays as their short case.
etcdscope_long_tests(bulk_faults tst_faultsload tst_faultswatch tst_hostileserver tst_killedwrites)
