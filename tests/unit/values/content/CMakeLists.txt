etcdscope_tests(values USES core/base core/text core/values/content core/values/preferences core/apps/tables)
configure_file(places.h.in places.h)
target_include_directories(test_values PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
etcdscope_test_classes(
  values
  CLASSES
  changedfields
  charsetvalues
  difference
  earlylayout
  externaltext
  hexdump
  formatconformance
  formatedits
  hostilevalues
  jsonescapes
  jsonline
  jsonrewriter
  jsonscanner
  kubernetesedits
  kubernetesobject
  merge
  numbertypes
  recognition
  resolution
  richcontent
  safefilename
  secretrules
  fieldvalues
  textconversion
  textmerge
  textreader
  textsearch
  valuedetector
  valuelines
  LABELS
  unit)
