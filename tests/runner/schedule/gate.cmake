# Makes ctest start each test through the script `gate`. A test's time limit begins when the gate has let it start.
# ctest reads this file before any test. It cannot change a test's command or read its limit afterwards, so the two
# commands that declare them are replaced here. CMake keeps the originals under names with an underscore.
if("$ENV{ETCDSCOPE_RUNNING_TESTS}" STREQUAL "" OR NOT EXISTS /proc/stat)
  return()
endif()

function(add_test name)
  # Each argument is passed on by its number, because a list would lose empty arguments and split at semicolons.
  math(EXPR last "${ARGC} - 1")
  set(arguments "")
  foreach(index RANGE 1 ${last})
    string(APPEND arguments " \"\${ARGV${index}}\"")
  endforeach()
  set(gate "${CMAKE_CURRENT_FUNCTION_LIST_DIR}/gate" "$ENV{ETCDSCOPE_RUNNING_TESTS}")
  cmake_language(EVAL CODE "_add_test(\${name} \${gate} ${arguments})")
endfunction()

function(set_tests_properties)
  math(EXPR last "${ARGC} - 1")
  set(arguments "")
  set(previous "")
  foreach(index RANGE ${last})
    if(previous STREQUAL "TIMEOUT")
      string(APPEND arguments " 86400 TIMEOUT_AFTER_MATCH \"${ARGV${index}};The test starts, after waiting\"")
    else()
      string(APPEND arguments " \"\${ARGV${index}}\"")
    endif()
    set(previous "${ARGV${index}}")
  endforeach()
  cmake_language(EVAL CODE "_set_tests_properties(${arguments})")
endfunction()
