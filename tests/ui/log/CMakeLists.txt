etcdscope_tests(ui_log USES base net commands models widgets ui_workspace ui_log LIBRARIES Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_log CLASSES logpanel operationlogmodel LABELS ui)
