etcdscope_tests(transfer USES core/base core/text core/values/content core/store core/transfer core/values/preferences core/connections/profiles core/keys/feed core/keys/index core/keys/search core/keys/query core/edit/writes core/commands testsupport)
etcdscope_test_classes(transfer CLASSES folders ignorerules jsonimport matchingsource textformats textroundtrips LABELS unit)
if(UNIX) # bash is its judge
  etcdscope_test_classes(transfer CLASSES putcommands LABELS integration)
endif()
