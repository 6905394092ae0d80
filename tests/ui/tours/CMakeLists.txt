# Tours and walks through all pages of the program.
etcdscope_window_tests(ui_tours)
etcdscope_test_classes(
  ui_tours
  CLASSES accessibility commandtargets everypage languages notrace plantedsecrets quickstart readonlysweep tour
  LABELS ui integration)
etcdscope_test_classes(ui_tours CLASSES everycommand randomwalk LABELS ui integration TIMEOUT 1800)
# Qt Test ends a function after five minutes, with all its rows. A busy machine needs longer for these.
set_property(TEST tst_notrace APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=600000)
set_property(TEST tst_everycommand APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1800000)
set_property(TEST tst_randomwalk APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1500000)
