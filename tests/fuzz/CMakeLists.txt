# Fuzzing of what a server sends. With ETCDSCOPE_LIBFUZZER the target is a libFuzzer one; any other
# build gets a driver of our own, which replays the corpus and runs seeded mutations of it. Both with
# address and undefined-behaviour sanitizers where the compiler has them, whatever the preset: the code under
# test is compiled for it here once more.
include(CheckCXXSourceCompiles)
set(FUZZ_CHECKS -fsanitize=address,undefined -fno-sanitize-recover=undefined -fno-omit-frame-pointer)

function(etcdscope_can_link variable flags code)
  string(REPLACE ";" " " CMAKE_REQUIRED_FLAGS "${flags}")
  check_cxx_source_compiles("${code}" ${variable})
  set(${variable} ${${variable}} PARENT_SCOPE)
endfunction()
etcdscope_can_link(ETCDSCOPE_HAS_SANITIZERS "${FUZZ_CHECKS}" "int main() { return 0; }")
if(ETCDSCOPE_LIBFUZZER)
  etcdscope_can_link(
    ETCDSCOPE_HAS_LIBFUZZER "-fsanitize=fuzzer"
    "extern \"C\" int LLVMFuzzerTestOneInput(const unsigned char *, unsigned long) { return 0; }")
endif()

set(CORE "${CMAKE_SOURCE_DIR}/core")
add_executable(
  fuzz_framestoindex
  fuzz_framestoindex.cpp
  fuzzinput.cpp
  fuzzinput.h
  fuzztarget.h
  indexmodel.cpp
  indexmodel.h
  reception.cpp
  reception.h
  ${CORE}/keys/index/keyblock.cpp
  ${CORE}/keys/index/keychanges.cpp
  ${CORE}/keys/index/keycursor.cpp
  ${CORE}/keys/index/keyindex.cpp
  ${CORE}/keys/index/indexwalk.cpp
  ${CORE}/keys/index/keytree.cpp
  ${CORE}/client/rpc/fieldscanner.cpp
  ${CORE}/client/rpc/grpcframes.cpp
  ${CORE}/client/rpc/gzip.cpp
  ${CORE}/client/rpc/hotdecoder.cpp)
set_target_properties(fuzz_framestoindex PROPERTIES AUTOMOC OFF)
etcdscope_compile_together(fuzz_framestoindex)
target_link_libraries(fuzz_framestoindex PRIVATE etcdscope_options Qt6::Core etcdscope_proto PkgConfig::Formats)
target_compile_definitions(fuzz_framestoindex PRIVATE QT_FORCE_ASSERTS)
if(ETCDSCOPE_HAS_SANITIZERS)
  target_compile_options(fuzz_framestoindex PRIVATE ${FUZZ_CHECKS})
  target_link_options(fuzz_framestoindex PRIVATE ${FUZZ_CHECKS})
endif()

set(CORPUS "${CMAKE_CURRENT_SOURCE_DIR}/corpus")
if(ETCDSCOPE_HAS_LIBFUZZER)
  target_sources(fuzz_framestoindex PRIVATE libfuzzersetup.cpp)
  target_compile_options(fuzz_framestoindex PRIVATE -fsanitize=fuzzer)
  target_link_options(fuzz_framestoindex PRIVATE -fsanitize=fuzzer)
  # New inputs go into the first folder.
  file(MAKE_DIRECTORY "${CMAKE_CURRENT_BINARY_DIR}/corpus")
  add_test(NAME fuzz_framestoindex COMMAND fuzz_framestoindex "${CMAKE_CURRENT_BINARY_DIR}/corpus" "${CORPUS}")
else()
  target_sources(fuzz_framestoindex PRIVATE replaydriver.cpp)
  add_test(NAME fuzz_framestoindex COMMAND fuzz_framestoindex "${CORPUS}")
  add_test(NAME short_fuzzing COMMAND fuzz_framestoindex "${CORPUS}")
  set_tests_properties(short_fuzzing PROPERTIES LABELS fuzz TIMEOUT 300 ENVIRONMENT ETCDSCOPE_FUZZ_SECONDS=3)
endif()
set_tests_properties(fuzz_framestoindex PROPERTIES LABELS fuzz TIMEOUT 300)

# Makes the corpus anew: fuzz_makeseeds tests/fuzz/corpus
add_executable(fuzz_makeseeds EXCLUDE_FROM_ALL makeseeds.cpp ${CORE}/client/rpc/grpcframes.cpp ${CORE}/client/rpc/gzip.cpp)
set_target_properties(fuzz_makeseeds PROPERTIES AUTOMOC OFF)
target_link_libraries(fuzz_makeseeds PRIVATE etcdscope_options Qt6::Core etcdscope_proto PkgConfig::Formats)

include(parsers.cmake)
