etcdscope_tests(edit USES base store edit preferences replace transfer transactions commands testdoubles)
etcdscope_test_classes(edit CLASSES bulkrun bulkscope directorywrites keywriteroutcomes pendingchanges powershell savedwork txnparser valuedocument workencryption workkeeper writerun LABELS unit)
