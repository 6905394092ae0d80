etcdscope_tests(keys SOURCES keyindextesting.h USES base store keys testdoubles)
etcdscope_test_classes(
  keys
  CLASSES
  indexfile
  indexloader
  keyexpiry
  keyindex
  keyindexrandom
  keymatcher
  keysearch
  livefeedranges
  livefeedstates
  rowdetails
  unlistedkeys
  valuepreviews
  LABELS
  unit)
