etcdscope_window_tests(ui_window)
etcdscope_test_classes(
  ui_window
  CLASSES actionregistry application commandline commandpalette environmentlook layoutmemory logpanel mainwindow
          messagestack operationlogmodel question sampleapps sessionview theme workspace
  LABELS ui)
etcdscope_test_classes(
  ui_window
  CLASSES frame help jobswindow linksocket measurement menus palettewindow playgroundlauncher readonlysession
          releaseflags sessionrestore settings severaltabs storedfiles tabstorage
  LABELS ui integration)
