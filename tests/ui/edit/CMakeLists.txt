etcdscope_window_tests(ui_edit)
etcdscope_test_classes(
  ui_edit
  CLASSES appwrites charsetswindow copydiff editoractions encryptedwork keptwork maskedsaving mergedvalues promoting
          resolving reviewing savinglargevalues stagewindow takingacross transactionwindow undobarrier undowindow
          unsavededits valueswindow viewerswindow wholewrites writepaths
  LABELS ui integration)
