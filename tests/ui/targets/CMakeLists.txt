etcdscope_tests(
  ui_targets
  USES ui_keys ui_changes ui_transfer ui_window playground testsupport
  LIBRARIES Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_targets CLASSES selectedrows shownvalue LABELS ui integration)
target_compile_definitions(test_ui_targets PRIVATE ETCDSCOPE_PROGRAM="$<TARGET_FILE:etcdscope>") # for rafttrace.h
