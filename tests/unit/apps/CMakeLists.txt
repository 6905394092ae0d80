etcdscope_tests(apps SOURCES appdumps.h appproblems.h USES core/base core/values/content core/values/validation core/values/preferences core/store core/keys/query core/apps/definitions)
etcdscope_test_classes(apps CLASSES builtinapps definitions LABELS unit)

if(NOT WIN32)
  # For tests/integration/apps/agreement.py, which needs the real programs and is no part of the suite.
  add_executable(judge_apps EXCLUDE_FROM_ALL judgeapps.cpp)
  target_link_libraries(judge_apps PRIVATE etcdscope_options etcdscope_core_apps_definitions etcdscope_core_values_validation Qt6::Core)
endif()
