etcdscope_tests(
  datadir
  SOURCES madereplay.h mixedload.cpp mixedload.h pastedcommands.h replayedtext.h tracingclient.h
  USES core/base core/commands core/analysis/datadir core/playground core/client/snapshot core/store testsupport
  LIBRARIES PkgConfig::Archive PkgConfig::Formats Qt6::Network)
etcdscope_test_classes(datadir CLASSES gapfilling LABELS integration)
etcdscope_test_classes(datadir CLASSES killedmembers LABELS integration)
etcdscope_test_classes(datadir CLASSES loggedrequest LABELS unit)
etcdscope_test_classes(datadir CLASSES logreplay LABELS unit)
etcdscope_test_classes(datadir CLASSES memberdiagnosis LABELS integration)
etcdscope_test_classes(datadir CLASSES memberfolder LABELS integration)
etcdscope_test_classes(datadir CLASSES raftlog LABELS integration)
etcdscope_test_classes(datadir CLASSES requestoutcomes LABELS integration)
etcdscope_test_classes(datadir CLASSES restorecommands LABELS unit)
etcdscope_test_classes(datadir CLASSES salvage LABELS integration)
etcdscope_test_classes(datadir CLASSES snapshotwriter LABELS integration)
etcdscope_test_classes(datadir CLASSES survivors LABELS unit)
