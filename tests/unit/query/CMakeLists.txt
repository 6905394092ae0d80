etcdscope_tests(query USES base text values preferences store keys query)
