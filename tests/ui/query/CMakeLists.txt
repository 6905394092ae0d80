etcdscope_tests(queryfield USES base values preferences keys query widgets ui_query ui_workspace LIBRARIES Qt6::Widgets)
etcdscope_test_classes(queryfield CLASSES queryfield LABELS ui)
