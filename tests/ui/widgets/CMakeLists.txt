etcdscope_tests(widgets USES base values widgets LIBRARIES Qt6::Widgets)
etcdscope_test_classes(
  widgets
  CLASSES
  codeeditor
  contrast
  differenceviews
  format
  habits
  hexedits
  hexview
  messagebar
  palette
  smallwidgets
  spacedtextedit
  LABELS
  ui)
