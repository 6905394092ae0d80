etcdscope_tests(net USES base net playground testsupport LIBRARIES Qt6::Network PkgConfig::Nghttp2)
etcdscope_test_classes(net CLASSES endpointset etcdlink http2session linkmeter networkaccess srvlookup tlsfiles tlsidentity LABELS unit)
etcdscope_test_classes(net CLASSES networkaccessetcd LABELS integration)
