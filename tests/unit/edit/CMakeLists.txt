etcdscope_tests(edit USES base store edit transactions testdoubles)
etcdscope_test_classes(edit CLASSES bulkrun bulkscope directorywrites keywriteroutcomes savedwork txnparser workkeeper writerun LABELS unit)
