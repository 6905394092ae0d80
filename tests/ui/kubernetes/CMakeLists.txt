etcdscope_window_tests(ui_kubernetes)
etcdscope_test_classes(
  ui_kubernetes
  CLASSES apiserverprefixes encryptionwindow manifestexport namespacewindow objectcheckwindow objectedits objectnames
          objectpage samplecluster
  LABELS ui)
etcdscope_test_classes(ui_kubernetes CLASSES coveredsecrets kubernetescare kubernetesguard LABELS ui integration)
