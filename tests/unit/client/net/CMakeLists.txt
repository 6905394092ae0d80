etcdscope_tests(net USES core/base core/client/net core/playground testsupport LIBRARIES Qt6::Network PkgConfig::Nghttp2)
etcdscope_test_classes(net CLASSES endpointset etcdlink http2session linkmeter networkaccess srvlookup tlsfiles tlsidentity LABELS unit)
etcdscope_test_classes(net CLASSES networkaccessetcd LABELS integration)
