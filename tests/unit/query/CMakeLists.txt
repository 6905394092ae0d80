etcdscope_tests(query USES base text values preferences store keys query edit tables watch)
etcdscope_test_classes(query CLASSES filters objectfacts protobufqueries querymatcher queryparser LABELS unit)
