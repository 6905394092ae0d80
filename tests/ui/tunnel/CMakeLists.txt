# Tunnels from the program to the form, with a real sshd and a kubectl of the tests. Also tokens, Unix
# sockets, and what other programs export.
etcdscope_tests(
  tunnel
  SOURCES
  loginfixture.h
  tunnelfixture.h
  USES
  core/base
  core/client/net
  core/store
  core/keys/feed
  core/keys/index
  core/keys/search
  core/client/tunnel
  core/connections/profiles
  core/connections/session
  core/commands
  core/connections/diagnosis
  core/playground
  ui/workspace
  ui/keys/page
  ui/cluster/page
  ui/connections
  ui/window/frame
  app
  testsupport
  LIBRARIES
  Qt6::Network
  Qt6::Widgets)
etcdscope_test_classes(tunnel CLASSES kubectltunnel remotefiles sshquestions sshtunnel tokenlogin unixsockets
                       LABELS integration)
etcdscope_test_classes(tunnel CLASSES foreignconnections tunnelform LABELS ui)
foreach(class kubectltunnel remotefiles sshquestions sshtunnel tunnelform)
  set_source_files_properties(tst_${class}.cpp PROPERTIES COMPILE_DEFINITIONS
                                                          ETCDSCOPE_KUBECTL_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}")
endforeach()
