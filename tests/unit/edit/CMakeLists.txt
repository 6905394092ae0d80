etcdscope_tests(edit USES base store edit transactions commands testdoubles)
etcdscope_test_classes(edit CLASSES bulkrun bulkscope directorywrites keywriteroutcomes savedwork txnparser workkeeper writerun LABELS unit)
