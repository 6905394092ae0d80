etcdscope_tests(timeline USES base text logs store keys edit cluster timeline testsupport LIBRARIES Qt6::Network)
etcdscope_test_classes(timeline CLASSES revisionclock LABELS unit)
etcdscope_test_classes(timeline CLASSES eventtimes timelineexcerpt writeevents LABELS unit)
etcdscope_test_classes(timeline CLASSES clusterobserver LABELS unit)
