# What tests stand on.

# main() of every executable of tests.
add_library(etcdscope_testmain STATIC seeds.h stoppedtoken.h testclass.cpp testclass.h waiting.h)
target_link_libraries(etcdscope_testmain PRIVATE etcdscope_options etcdscope_qttest Qt6::Core Qt6::Network)
etcdscope_quick_build(etcdscope_testmain)

# Real etcd servers and clusters, certificates, faults on the wire, scripted servers.
etcdscope_library(
  testsupport
  OPTIMISATION low
  SOURCES
  claim.h
  etcdcluster.cpp
  etcdcluster.h
  etcdserver.cpp
  etcdserver.h
  fulldisk.h
  idle.cpp
  idle.h
  opensslfolder.h
  otherclient.h
  processsignals.cpp
  processsignals.h
  samplecredentials.h
  requestbalancer.cpp
  requestbalancer.h
  scriptedhttp2server.cpp
  scriptedhttp2server.h
  scriptedhttpserver.cpp
  scriptedhttpserver.h
  tcprelay.cpp
  tcprelay.h
  testproxy.cpp
  testproxy.h
  tlscertificates.cpp
  tlscertificates.h
  USES
  core/base
  core/client/net
  core/playground
  LIBRARIES
  etcdscope_proto
  etcdscope_qttest
  PkgConfig::Nghttp2
  Qt6::Network)
if(WIN32)
  target_link_libraries(etcdscope_testsupport PRIVATE ntdll)
else()
  target_sources(etcdscope_testsupport PRIVATE hostileserver.cpp hostileserver.h hostname.cpp hostname.h leaselessrelay.cpp
                                               leaselessrelay.h nginxfront.cpp nginxfront.h)
endif()

# A channel and a store that say what a test tells them to.
etcdscope_library(
  testdoubles
  OPTIMISATION low
  SOURCES
  allmethods.h
  fakechannel.cpp
  fakechannel.h
  scriptedkeystore.cpp
  scriptedkeystore.h
  USES
  core/base
  core/client/rpc
  core/store
  LIBRARIES
  etcdscope_proto
  etcdscope_qttest
  Qt6::Network)

# The parts of the Keys workspace, for what drives the whole program from outside.
if(NOT WIN32)
  etcdscope_library(
    keysaccess
    OPTIMISATION low
    SOURCES
    keysaccess.cpp
    keysaccess.h
    USES
    core/base
  core/connections/session
  core/models
  ui/widgets
  ui/workspace
  ui/keys/page
  ui/window/frame
    LIBRARIES
    Qt6::Network
    Qt6::Widgets)
endif()

etcdscope_tests(support USES testsupport core/playground LIBRARIES Qt6::Network)
etcdscope_test_classes(support CLASSES etcdserver LABELS integration)
etcdscope_test_classes(support CLASSES tcprelay LABELS unit)
