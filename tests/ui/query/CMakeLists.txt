etcdscope_tests(queryfield USES core/base core/values/content core/values/preferences core/keys/feed core/keys/index core/keys/search core/keys/query ui/widgets ui/keys/query ui/workspace LIBRARIES Qt6::Widgets)
etcdscope_test_classes(queryfield CLASSES queryfield LABELS ui)
