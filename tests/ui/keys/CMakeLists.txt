etcdscope_window_tests(ui_keys keysfixture.cpp keysfixture.h memorykeystore.cpp memorykeystore.h)
target_compile_definitions(test_ui_keys PRIVATE ETCDSCOPE_KEY_COMMANDS="${CMAKE_CURRENT_SOURCE_DIR}/keycommands.txt"
                                                ETCDSCOPE_DEFINITIONS_PAGE="${CMAKE_SOURCE_DIR}/docs/app-definitions.md")
etcdscope_test_classes(
  ui_keys
  CLASSES keybrowsing keyconflicts keycreation keysworkspace keytabs keywords largevalues maskedediting randomacts
          sidebar valueediting valuereader bulk/bulkoperations bulk/replaceinvalue bulk/textreplacer query/keysearching
          query/queryfield query/resultlist query/searchreadings query/searchresults query/valuematches tree/directories
          tree/keytree tree/treehabits tree/treerows tree/treeselection
  LABELS ui)
etcdscope_test_classes(
  ui_keys
  CLASSES copiedcommands copylink debugginghints externaleditor jumpwindow keycommands keysframe limiteduser locations
          pastewindow shellcommand shownvalue sidebyside twoapis v2window bulk/replaceinkeys history/folderhistory
          history/historysearch history/historywindow history/revert query/appqueries query/filterwindow
          query/findingkeys query/findverb query/resultswindow tables/apptablewindow tables/tablewindow tree/firstrow
          tree/listedvalues tree/livewindow tree/selectedrows tree/stayingcurrent tree/valuesinlists
  LABELS ui integration)
# It measures gaps of the event loop, which another test beside it would lengthen.
set_tests_properties(tst_largevalues PROPERTIES RUN_SERIAL TRUE TIMEOUT 300)
