etcdscope_tests(ui_log USES core/base core/client/net core/commands core/models ui/widgets ui/workspace ui/window/requests LIBRARIES Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_log CLASSES logpanel operationlogmodel LABELS ui)
