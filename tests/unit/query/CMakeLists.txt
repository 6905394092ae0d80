etcdscope_tests(query USES core/base core/text core/values/content core/values/preferences core/store core/keys/feed core/keys/index core/keys/search core/keys/query core/edit/writes core/apps/tables core/history/watch core/edit/replace)
etcdscope_test_classes(query CLASSES filters objectfacts protobufqueries querymatcher queryparser unreadvalues LABELS unit)
