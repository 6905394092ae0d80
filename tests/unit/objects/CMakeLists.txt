etcdscope_tests(objects USES base text kubernetes values preferences store keys query edit transfer objects net profiles snapshot session testsupport)
etcdscope_test_classes(objects CLASSES objectcheck LABELS integration)
etcdscope_test_classes(objects CLASSES kubectlcolumns secretwork LABELS unit)
etcdscope_test_classes(objects CLASSES manifest planadvice LABELS unit)
