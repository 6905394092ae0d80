etcdscope_tests(
  ui_window
  USES
  core/base
  core/apps/definitions
  core/client/net
  core/client/rpc
  core/client/v2
  core/store
  core/keys/feed
  core/keys/index
  core/keys/search
  core/edit/writes
  core/connections/profiles
  core/connections/keychain
  core/connections/session
  core/connections/diagnosis
  core/analysis/timeline
  core/commands
  core/playground
  core/models
  ui/widgets
  ui/workspace
  ui/keys/page
  ui/window/requests
  ui/coordination/leases
  ui/coordination/locks
  ui/watch
  core/history/revisions
  core/history/watch
  ui/edit/changes
  core/edit/transactions
  ui/text
  ui/cluster/page
  ui/cluster/traffic
  core/analysis/usage
  ui/analysis/usage
  ui/cluster/access
  ui/transfer
  core/client/snapshot
  core/analysis/datadir
  core/transfer
  ui/connections
  ui/window/settings
  ui/window/frame
  app
  keysaccess
  testsupport
  LIBRARIES
  etcdscope_proto
  Qt6::Network
  Qt6::Widgets)
# The command line is also tried on the program itself.
target_compile_definitions(test_ui_window PRIVATE ETCDSCOPE_PROGRAM="$<TARGET_FILE:etcdscope>"
                                                  ETCDSCOPE_MEASURE="$<TARGET_FILE:etcdscope-measure>")
target_compile_definitions(test_ui_window PRIVATE ETCDSCOPE_DEFINITIONS_PAGE="${CMAKE_SOURCE_DIR}/docs/app-definitions.md")
target_compile_definitions(test_ui_window PRIVATE ETCDSCOPE_VERSION="${PROJECT_VERSION}")
target_compile_definitions(test_ui_window PRIVATE ETCDSCOPE_KEY_COMMANDS="${CMAKE_CURRENT_SOURCE_DIR}/keycommands.txt")
add_dependencies(test_ui_window etcdscope etcdscope-measure)

etcdscope_test_classes(
  ui_window
  CLASSES
  actionregistry
  application
  commandline
  commandpalette
  environmentlook
  layoutmemory
  mainwindow
  messagestack
  question
  sessionview
  startpage
  theme
  LABELS
  ui)
etcdscope_test_classes(
  ui_window
  CLASSES
  endpointswindow
  hangingpeers
  leaseswindow
  limiteduser
  livewindow
  lockswindow
  measurement
  nosecrets
  playgroundlauncher
  readonlysession
  readonlysweep
  savinglargevalues
  sessionrestore
  severaltabs
  sidebyside
  tabconnections
  twoapis
  LABELS
  ui
  integration)
etcdscope_test_classes(ui_window CLASSES appqueries LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES encryptedwork LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES quickstart tour LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES connectingpage plantedsecrets startlist tabstorage LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES apptablewindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES filterwindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES findverb LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES folderwindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES importwindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES resultswindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES usagebreakdown usagewindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES copydiff copylink debugginghints LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES editoractions frame LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES charts leaderkeys LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES charsetswindow savedwatches viewerswindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES valuesinlists LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES firstrow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES quotawindow LABELS ui integration PARTS 2)
etcdscope_test_classes(ui_window CLASSES jumpwindow pastewindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES linksocket menus palettewindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES cutlink everypage LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES clusteridentity healthchecks membermetrics LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES deadmember deployments divergedguides incidents LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES rollingupgrade v2window LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES notrace LABELS ui integration)
# It is one function, which Qt Test would end after five minutes on a busy machine.
set_property(TEST tst_notrace APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=600000)
etcdscope_test_classes(ui_window CLASSES snapshotwindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES accesswindow clusterwindow maintenancewindow valueswindow tablewindow historywindow folderhistory watchwindow transactionwindow stagewindow undowindow exportwindow LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES copywindow LABELS ui integration PARTS 3)
etcdscope_test_classes(ui_window CLASSES clusteralerts clusterupkeep jobswindow keptwork kubernetesguard leasedifferences unlistedleases unsavededits
                       LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES copiedcommands copysources querytransfer releaseflags stayingcurrent storedfiles
                       LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES help settings languages LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES accessibility LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES keycommands keysframe locations LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES historysearch revert LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES commandtargets LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES everycommand LABELS ui integration TIMEOUT 1800)
# Qt Test's limit of five minutes is for all rows of a function together.
set_property(TEST tst_everycommand APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1800000)
etcdscope_test_classes(ui_window CLASSES prefixfields undobarrier LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES v2ttls LABELS ui integration)
etcdscope_test_classes(ui_window CLASSES wholewrites LABELS ui integration)
# The tours through the whole program. tst_tour stays as their short case.
etcdscope_long_tests(tst_accessibility tst_everycommand tst_languages tst_notrace tst_quickstart)
