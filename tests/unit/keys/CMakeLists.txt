etcdscope_tests(keys SOURCES keyindextesting.h USES core/keys/feed core/keys/query core/edit/replace core/history/watch
                                                    core/apps/tables testdoubles)
etcdscope_test_classes(keys CLASSES filters objectfacts protobufqueries querymatcher queryparser unreadvalues LABELS unit)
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
  rangescan
  rowdetails
  unlistedkeys
  valuepreviews
  watchlag
  wordsearch
  LABELS
  unit)
