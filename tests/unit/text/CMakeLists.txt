etcdscope_tests(text USES base text LIBRARIES PkgConfig::Formats)
etcdscope_test_classes(text CLASSES charset duration textinput yamlparser LABELS unit)
