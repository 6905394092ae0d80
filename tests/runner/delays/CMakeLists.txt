# The library behind ./dev test --delayed, and the proof that it exposes a missing wait.
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux" OR ETCDSCOPE_SANITIZE) # a sanitizer's library has to be loaded first
  return()
endif()
add_library(delays MODULE delays.cpp)
set_target_properties(delays PROPERTIES AUTOMOC OFF CXX_VISIBILITY_PRESET default)
target_link_libraries(delays PRIVATE etcdscope_options Qt6::Core ${CMAKE_DL_LIBS})

etcdscope_tests(delays USES core/base)
etcdscope_test_classes(delays CLASSES plantedraces LABELS unit)
add_dependencies(test_delays delays)
# A relative path, because LD_PRELOAD cannot hold a space.
set_property(TEST tst_plantedraces APPEND PROPERTY ENVIRONMENT "LD_PRELOAD=./$<TARGET_FILE_NAME:delays>")
