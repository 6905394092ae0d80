etcdscope_tests(queryfield USES base values preferences keys query widgets ui_query LIBRARIES Qt6::Widgets)
etcdscope_test_classes(queryfield CLASSES queryfield LABELS ui)
