etcdscope_tests(validation USES core/base core/values/content core/values/validation core/values/preferences)
etcdscope_test_classes(validation CLASSES validator LABELS unit)

if(NOT WIN32)
  add_executable(validate_cases validatecases.cpp)
  target_link_libraries(validate_cases PRIVATE etcdscope_options etcdscope_core_values_validation Qt6::Core)
  add_test(NAME syntax_agreement COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/agreement.py" $<TARGET_FILE:validate_cases>)
  add_test(NAME planted_errors COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/planted.py" $<TARGET_FILE:validate_cases>)
  set_tests_properties(syntax_agreement planted_errors PROPERTIES LABELS unit TIMEOUT 300
                                                                  ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
endif()
