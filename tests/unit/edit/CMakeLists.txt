etcdscope_tests(edit USES core/base core/store core/edit/writes core/values/preferences core/edit/replace core/transfer core/edit/transactions core/commands testdoubles)
etcdscope_test_classes(edit CLASSES bulkrun bulkscope directorywrites keywriteroutcomes pendingchanges powershell savedwork txnparser valuedocument workencryption workkeeper writerun LABELS unit)
