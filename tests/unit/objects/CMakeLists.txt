etcdscope_tests(objects USES base text kubernetes values preferences store keys query edit transfer objects testsupport)
