# etcdscope_room(name SOURCES ... [USES room ...] [LIBRARIES lib ...])
#
# One folder of core/ or ui/ as one static library, etcdscope_<name>. USES names the rooms it may include
# from; the layer test (tests/layers) compares that with what the sources really include. Links are private:
# a room that needs a library says so itself.
function(etcdscope_room name)
  cmake_parse_arguments(ROOM "" "" "SOURCES;USES;LIBRARIES" ${ARGN})
  add_library(etcdscope_${name} STATIC ${ROOM_SOURCES})
  list(TRANSFORM ROOM_USES PREPEND etcdscope_)
  target_link_libraries(etcdscope_${name} PRIVATE etcdscope_options Qt6::Core ${ROOM_USES} ${ROOM_LIBRARIES})
  etcdscope_quick_build(etcdscope_${name})
  etcdscope_compile_together(etcdscope_${name})
endfunction()

# etcdscope_tests(room [SOURCES ...] [USES room ...] [LIBRARIES lib ...])
#
# The executable test_<room>, which holds all classes of tests of a room. SOURCES are what they share.
function(etcdscope_tests room)
  cmake_parse_arguments(TESTS "" "" "SOURCES;USES;LIBRARIES" ${ARGN})
  add_executable(test_${room} ${TESTS_SOURCES})
  list(TRANSFORM TESTS_USES PREPEND etcdscope_)
  target_link_libraries(test_${room} PRIVATE etcdscope_options etcdscope_testmain etcdscope_qttest Qt6::Core Qt6::Network
                                             ${TESTS_USES} ${TESTS_LIBRARIES})
  # Tests are long functions that run once, and Qt Test itself names the line that fails.
  target_compile_options(test_${room} PRIVATE "$<$<AND:$<CXX_COMPILER_ID:GNU>,$<NOT:$<CONFIG:Debug>>>:-Og;-g0>")
  etcdscope_quick_build(test_${room})
  etcdscope_compile_together(test_${room})
endfunction()

# etcdscope_test_classes(room CLASSES name ... LABELS ... [TIMEOUT s] [PARTS n])
#
# Adds tst_<name>.cpp to test_<room>, and a ctest entry of its own for each. Exit code 77 counts as skipped.
# With PARTS, the functions of a long class are divided among the entries tst_<name>_1 to tst_<name>_<n>.
function(etcdscope_test_classes room)
  cmake_parse_arguments(TEST "" "TIMEOUT;PARTS" "CLASSES;LABELS" ${ARGN})
  if(NOT TEST_TIMEOUT)
    set(TEST_TIMEOUT 600)
  endif()
  if(WIN32) # Wine takes about two seconds to start etcdctl, and some tests start it a hundred times
    math(EXPR TEST_TIMEOUT "${TEST_TIMEOUT} * 3")
  endif()
  if(ETCDSCOPE_SANITIZE)
    math(EXPR TEST_TIMEOUT "${TEST_TIMEOUT} * 10")
  endif()
  foreach(class ${TEST_CLASSES})
    target_sources(test_${room} PRIVATE tst_${class}.cpp)
    set(entries)
    if(TEST_PARTS)
      foreach(part RANGE 1 ${TEST_PARTS})
        list(APPEND entries tst_${class}_${part})
        add_test(NAME tst_${class}_${part} COMMAND "${CMAKE_SOURCE_DIR}/tests/schedule/part" ${part} ${TEST_PARTS}
                                                   $<TARGET_FILE:test_${room}> tst_${class})
      endforeach()
    else()
      set(entries tst_${class})
      add_test(NAME tst_${class} COMMAND test_${room} tst_${class})
    endif()
    set_tests_properties(${entries} PROPERTIES TIMEOUT ${TEST_TIMEOUT} SKIP_RETURN_CODE 77 LABELS "${TEST_LABELS}"
                                               ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LANGUAGE=en")
  endforeach()
endfunction()

# etcdscope_long_tests(test ...)
#
# Leaves these tests of the current folder out of a plain ./dev test. ./dev test --long runs them, and so does .ci/run.
function(etcdscope_long_tests)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS long)
endfunction()
