etcdscope_tests(query USES base text values preferences store keys query edit tables watch replace)
etcdscope_test_classes(query CLASSES filters objectfacts protobufqueries querymatcher queryparser unreadvalues LABELS unit)
