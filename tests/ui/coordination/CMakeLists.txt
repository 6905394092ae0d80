etcdscope_window_tests(ui_coordination fakelocks.h)
etcdscope_test_classes(ui_coordination CLASSES locksworkspace LABELS ui)
etcdscope_test_classes(
  ui_coordination
  CLASSES leaderkeys leaseswindow lockswindow unlistedleases v2ttls
  LABELS ui integration)
