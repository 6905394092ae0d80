etcdscope_tests(transfer USES base text values store transfer preferences profiles keys query edit commands testsupport)
etcdscope_test_classes(transfer CLASSES folders ignorerules jsonimport matchingsource textformats textroundtrips LABELS unit)
if(UNIX) # bash is its judge
  etcdscope_test_classes(transfer CLASSES putcommands LABELS integration)
endif()
