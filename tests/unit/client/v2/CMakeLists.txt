etcdscope_tests(v2 SOURCES v2testing.h USES core/base core/client/net core/client/v2 testsupport LIBRARIES Qt6::Network)
etcdscope_test_classes(v2 CLASSES keysform keysjson v2answers v2changestream v2client v2errors v2listingreader v2lockqueue LABELS unit)
