etcdscope_tests(text USES core/base core/text LIBRARIES PkgConfig::Formats)
etcdscope_test_classes(text CLASSES charset duration naturalorder textinput yamlparser LABELS unit)
