# Sets `variable` to the targets of what a USES names: modules by their folder, and the libraries of the tests by name.
function(etcdscope_used_targets variable)
  foreach(name ${ARGN})
    if(NOT EXISTS "${CMAKE_SOURCE_DIR}/${name}/CMakeLists.txt" AND NOT TARGET etcdscope_${name})
      message(FATAL_ERROR "USES names ${name}, which is no module. Name a module by its folder, such as core/keys/index.")
    endif()
  endforeach()
  list(TRANSFORM ARGN REPLACE / _ OUTPUT_VARIABLE targets)
  list(TRANSFORM targets PREPEND etcdscope_)
  set(${variable} ${targets} PARENT_SCOPE)
endfunction()

# The static library etcdscope_<name>. It takes the arguments of etcdscope_module().
function(etcdscope_library name)
  cmake_parse_arguments(LIBRARY "" "OPTIMISATION" "SOURCES;USES;LIBRARIES" ${ARGN})
  if(NOT LIBRARY_OPTIMISATION MATCHES "^(high|medium|low)$")
    message(FATAL_ERROR "Give ${name} an OPTIMISATION of high, medium or low.")
  endif()
  add_library(etcdscope_${name} STATIC ${LIBRARY_SOURCES})
  etcdscope_used_targets(used ${LIBRARY_USES})
  target_link_libraries(etcdscope_${name} PRIVATE etcdscope_options Qt6::Core ${used} ${LIBRARY_LIBRARIES})
  etcdscope_quick_build(etcdscope_${name} ${LIBRARY_OPTIMISATION})
  etcdscope_compile_together(etcdscope_${name})
endfunction()

# etcdscope_module(OPTIMISATION high|medium|low SOURCES ... [USES folder ...] [LIBRARIES library ...])
#
# Builds the current folder as one static library. That of core/keys/index is etcdscope_core_keys_index.
# USES names the modules that it includes from, and the layer test compares that with the sources. Links are private, so
# a module that needs a library names it itself.
# OPTIMISATION says how much the module's speed matters: `high` has the loops over all keys or bytes, and `low` has no hot
# loop. The presets compile the less important ones sooner; see ETCDSCOPE_OPTIMISE_FROM.
function(etcdscope_module)
  file(RELATIVE_PATH folder "${CMAKE_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  string(REPLACE / _ name "${folder}")
  etcdscope_library(${name} ${ARGN})
  set_property(GLOBAL APPEND PROPERTY ETCDSCOPE_MODULES etcdscope_${name})
endfunction()

# Adds the folders that match one of the patterns and have a CMakeLists.txt.
function(etcdscope_add_folders)
  foreach(pattern ${ARGN})
    file(GLOB files CONFIGURE_DEPENDS ${pattern}/CMakeLists.txt)
    foreach(file ${files})
      cmake_path(GET file PARENT_PATH folder)
      add_subdirectory("${folder}")
    endforeach()
  endforeach()
endfunction()

# etcdscope_tests(name [SOURCES ...] [USES folder ...] [LIBRARIES library ...])
#
# The executable test_<name>, which holds all test classes of a folder. SOURCES are what they share.
function(etcdscope_tests name)
  cmake_parse_arguments(TESTS "" "" "SOURCES;USES;LIBRARIES" ${ARGN})
  add_executable(test_${name} ${TESTS_SOURCES})
  etcdscope_used_targets(used ${TESTS_USES})
  target_link_libraries(test_${name} PRIVATE etcdscope_options etcdscope_testmain etcdscope_qttest Qt6::Core Qt6::Network
                                             ${used} ${TESTS_LIBRARIES})
  # Tests are long functions that run once, and Qt Test itself names the line that fails.
  target_compile_options(test_${name} PRIVATE "$<$<NOT:$<CONFIG:Debug>>:-g0;$<$<CXX_COMPILER_ID:GNU>:-Og>>")
  etcdscope_quick_build(test_${name})
  etcdscope_compile_together(test_${name})
endfunction()

# etcdscope_window_tests(name [shared source ...])
#
# Like etcdscope_tests(), with the whole program linked in. The tests find the program itself at ETCDSCOPE_PROGRAM.
function(etcdscope_window_tests name)
  get_property(optimised GLOBAL PROPERTY ETCDSCOPE_OPTIMISED_MODULES)
  etcdscope_tests(${name} SOURCES ${ARGN} LIBRARIES ${optimised} etcdscope_app etcdscope_keysaccess etcdscope_testdoubles
                                                    etcdscope_testsupport etcdscope_proto Qt6::Widgets)
  target_compile_definitions(test_${name} PRIVATE ETCDSCOPE_PROGRAM="$<TARGET_FILE:etcdscope>"
                                                  ETCDSCOPE_VERSION="${PROJECT_VERSION}")
  add_dependencies(test_${name} etcdscope)
endfunction()

# etcdscope_test_classes(executable CLASSES name ... LABELS ... [TIMEOUT s] [PARTS n])
#
# Adds tst_<name>.cpp to test_<executable>, and a ctest entry of its own for each. A name may begin with a subfolder.
# Exit code 77 counts as skipped.
# With PARTS, the functions of a long class are divided among the entries tst_<name>_1 to tst_<name>_<n>.
function(etcdscope_test_classes executable)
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
  foreach(path ${TEST_CLASSES})
    cmake_path(GET path FILENAME class)
    cmake_path(REPLACE_FILENAME path tst_${class}.cpp)
    target_sources(test_${executable} PRIVATE ${path})
    set(entries)
    if(TEST_PARTS)
      foreach(part RANGE 1 ${TEST_PARTS})
        list(APPEND entries tst_${class}_${part})
        add_test(NAME tst_${class}_${part} COMMAND "${CMAKE_SOURCE_DIR}/tests/runner/schedule/part" ${part} ${TEST_PARTS}
                                                   $<TARGET_FILE:test_${executable}> tst_${class})
      endforeach()
    else()
      set(entries tst_${class})
      add_test(NAME tst_${class} COMMAND test_${executable} tst_${class})
    endif()
    set_tests_properties(${entries} PROPERTIES TIMEOUT ${TEST_TIMEOUT} SKIP_RETURN_CODE 77 LABELS "${TEST_LABELS}"
                                               ENVIRONMENT "QT_QPA_PLATFORM=offscreen;LANGUAGE=en")
  endforeach()
endfunction()
