# The tunnels are tried with a real sshd, and with a kubectl of the tests.
etcdscope_window_tests(ui_connections)
target_compile_definitions(test_ui_connections PRIVATE ETCDSCOPE_KUBECTL_FOLDER="${CMAKE_CURRENT_SOURCE_DIR}/tunnel")
etcdscope_test_classes(
  ui_connections
  CLASSES tunnel/kubectltunnel tunnel/remotefiles tunnel/sshquestions tunnel/sshtunnel tunnel/tokenlogin
          tunnel/unixsockets
  LABELS integration)
etcdscope_test_classes(
  ui_connections
  CLASSES connectionsecrets connectionspage pasting profileform startpage tunnel/foreignconnections tunnel/tunnelform
  LABELS ui)
etcdscope_test_classes(
  ui_connections
  CLASSES certificatefiles clusteridentity connectingpage endpointswindow healthchecks nosecrets openprofile startlist
          tabconnections
  LABELS ui integration)
