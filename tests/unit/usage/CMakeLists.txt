etcdscope_tests(usage USES base text values preferences store snapshot keys query cluster usage)
