etcdscope_tests(models USES core/base core/keys/feed core/keys/index core/keys/search core/models LIBRARIES Qt6::Widgets)
etcdscope_test_classes(models CLASSES expandedrows keytreemodel keytreeview LABELS unit)
