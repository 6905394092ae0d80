etcdscope_window_tests(ui_analysis)
etcdscope_test_classes(ui_analysis CLASSES timeline/appevents timeline/writeobserver LABELS integration)
etcdscope_test_classes(
  ui_analysis
  CLASSES datadir/quorumguide datadir/requestlist timeline/clockwindow timeline/eventtext timeline/logwindow
          timeline/savereport timeline/timelinepage timeline/typedrevision
  LABELS ui)
etcdscope_test_classes(
  ui_analysis
  CLASSES datadir/loghistory datadir/memberfilespage datadir/memberfilestext datadir/recoverytabs datadir/savesnapshot
          datadir/snapshotwindow timeline/badhour timeline/changessince timeline/timelinerecorder timeline/visits
          usage/usagebreakdown usage/usagewindow
  LABELS ui integration)
etcdscope_test_classes(ui_analysis CLASSES usage/quotawindow LABELS ui integration PARTS 2)
