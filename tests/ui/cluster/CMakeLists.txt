etcdscope_window_tests(ui_cluster)
etcdscope_test_classes(ui_cluster CLASSES checkupboard LABELS ui)
etcdscope_test_classes(
  ui_cluster
  CLASSES accesswindow charts clusteralerts clusterupkeep clusterwindow cutlink deadmember deployments differingkeys
          divergedguides hangingpeers incidents maintenancewindow membermetrics rollingupgrade trafficwindow
  LABELS ui integration)
