# What every target of the project is compiled with.
add_library(etcdscope_options INTERFACE)
target_compile_features(etcdscope_options INTERFACE cxx_std_20)
target_include_directories(etcdscope_options INTERFACE "${CMAKE_SOURCE_DIR}")
target_compile_definitions(
  etcdscope_options
  INTERFACE QT_NO_CAST_FROM_ASCII
            QT_NO_CAST_TO_ASCII
            QT_NO_CAST_FROM_BYTEARRAY
            QT_NO_URL_CAST_FROM_STRING
            QT_NO_NARROWING_CONVERSIONS_IN_CONNECT
            QT_NO_FOREACH
            QT_STRICT_ITERATORS
            QT_DISABLE_DEPRECATED_BEFORE=0x060400
            QT_NO_CONTEXTLESS_CONNECT
            QT_MESSAGELOGCONTEXT)
target_compile_options(
  etcdscope_options INTERFACE -Wall -Wextra -Wpedantic $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local> -Wnon-virtual-dtor
                              -Woverloaded-virtual -Wimplicit-fallthrough)
# A switch over an enum that has no default must name every value, also in builds where other warnings are not errors.
target_compile_options(etcdscope_options INTERFACE -Werror=switch)
# Errors are a Result, and nothing catches an exception. No shared library replaces a function of ours. So the
# compiler need not write code for either.
target_compile_options(etcdscope_options INTERFACE -fno-exceptions -fvisibility-inlines-hidden
                                                   $<$<CXX_COMPILER_ID:GNU>:-fno-semantic-interposition>)
if(ETCDSCOPE_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # A source that is compiled with others counts as a header, where this warning is right.
  target_compile_options(etcdscope_options INTERFACE -Wno-subobject-linkage)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 16)
  # The code of moc asks on purpose whether a type is complete, and works with either answer.
  target_compile_options(etcdscope_options INTERFACE -Wno-sfinae-incomplete)
endif()
# GCC spends a tenth of its time collecting its own garbage. It need not, where each of Ninja's jobs can have 1.5 GB.
cmake_host_system_information(RESULT megabytes QUERY TOTAL_PHYSICAL_MEMORY)
cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
math(EXPR megabytes "${megabytes} / (${cores} + 2)")
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND megabytes GREATER 1500)
  target_compile_options(etcdscope_options INTERFACE --param=ggc-min-heapsize=800000)
endif()
# At -O1, GCC takes the copy of an empty std::optional for a use of its value.
target_compile_options(etcdscope_options INTERFACE "$<$<AND:$<CONFIG:RelWithDebInfo>,$<CXX_COMPILER_ID:GNU>>:-Wno-maybe-uninitialized>")
# With time stamps in it, a precompiled header from the compiler cache would not fit a fresh clone.
target_compile_options(etcdscope_options INTERFACE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
# Clang blames our calls of std::stable_sort for a deprecated function inside libstdc++ 12. GCC reports the real cases.
target_compile_options(etcdscope_options INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)
if(ETCDSCOPE_FORCE_ASSERTS)
  target_compile_definitions(etcdscope_options INTERFACE QT_FORCE_ASSERTS)
endif()
if(ETCDSCOPE_WERROR)
  target_compile_options(etcdscope_options INTERFACE -Werror)
  # At -O2, GCC 12 gives this warning falsely for a moved std::optional.
  target_compile_options(etcdscope_options INTERFACE "$<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:-Wno-error=maybe-uninitialized>")
endif()
if(ETCDSCOPE_SANITIZE)
  add_compile_options(-fsanitize=${ETCDSCOPE_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=undefined)
  add_link_options(-fsanitize=${ETCDSCOPE_SANITIZE})
endif()

# A faster linker where there is one. Links are most of what waits after one changed line.
find_program(MOLD mold)
include(CheckLinkerFlag)
if(MOLD AND NOT WIN32)
  check_linker_flag(CXX -fuse-ld=mold ETCDSCOPE_LINKS_WITH_MOLD)
endif()
if(ETCDSCOPE_LINKS_WITH_MOLD)
  add_link_options(-fuse-ld=mold)
endif()
