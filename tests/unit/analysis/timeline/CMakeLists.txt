etcdscope_tests(timeline USES core/base core/text core/analysis/logs core/store core/keys/feed core/keys/index core/keys/search core/edit/writes core/cluster/health core/analysis/timeline testsupport LIBRARIES Qt6::Network)
etcdscope_test_classes(timeline CLASSES revisionclock LABELS unit)
etcdscope_test_classes(timeline CLASSES eventtimes timelineexcerpt writeevents LABELS unit)
etcdscope_test_classes(timeline CLASSES clusterobserver LABELS unit)
