etcdscope_tests(
  ui_targets
  USES ui/keys/page ui/edit/changes ui/transfer ui/window/frame core/playground testsupport
  LIBRARIES Qt6::Network Qt6::Widgets)
etcdscope_test_classes(ui_targets CLASSES selectedrows shownvalue LABELS ui integration)
target_compile_definitions(test_ui_targets PRIVATE ETCDSCOPE_PROGRAM="$<TARGET_FILE:etcdscope>") # for rafttrace.h
