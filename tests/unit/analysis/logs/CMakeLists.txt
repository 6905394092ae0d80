etcdscope_tests(logs USES core/base core/text core/analysis/logs testsupport LIBRARIES PkgConfig::Archive PkgConfig::Formats Qt6::Network)
etcdscope_test_classes(logs CLASSES logline logdigest LABELS unit)
