cmake_minimum_required(VERSION 3.25)
project(etcdscope VERSION 0.1.0 LANGUAGES CXX DESCRIPTION "Native desktop browser and admin program for etcd")

option(ETCDSCOPE_FORCE_ASSERTS "Keep Q_ASSERT active in optimised builds" OFF)
option(ETCDSCOPE_WERROR "Treat warnings as errors" OFF)
option(ETCDSCOPE_UNITY "Compile the files of a room some at a time, which takes half the time" ON)
set(ETCDSCOPE_LESS_OPTIMISED "" CACHE STRING "Regular expression for targets without hot loops, to compile them sooner")
set(ETCDSCOPE_SANITIZE "" CACHE STRING "Sanitizers to build with, as given to -fsanitize=")

list(APPEND CMAKE_MODULE_PATH "${CMAKE_SOURCE_DIR}/cmake")
find_program(CCACHE ccache)
if(CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # What ccache needs for precompiled headers; not to preprocess every file once more; and not to read the
  # precompiled headers, a hundred megabytes, each time.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_SLOPPINESS=pch_defines,time_macros CCACHE_DEPEND=true CCACHE_INODECACHE=true "${CCACHE}")
endif()

find_package(Qt6 6.4 REQUIRED COMPONENTS Core DBus Gui Network Widgets Test LinguistTools)
find_package(Qt6Keychain REQUIRED)
find_package(OpenSSL REQUIRED COMPONENTS Crypto)
find_package(Protobuf REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(Nghttp2 REQUIRED IMPORTED_TARGET libnghttp2)
pkg_check_modules(Zstd REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(Formats REQUIRED IMPORTED_TARGET zlib libzstd liblz4 snappy yaml-0.1 flatbuffers)

set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTORCC ON)
if(UNIX)
  find_program(QT_MOC moc HINTS "${QT6_INSTALL_PREFIX}/${QT6_INSTALL_LIBEXECS}" NO_DEFAULT_PATH REQUIRED)
  configure_file(cmake/moc.in "${CMAKE_BINARY_DIR}/moc" @ONLY)
endif()
set(CMAKE_POSITION_INDEPENDENT_CODE ON)

include(Options)
include(QuickBuild)
include(Rooms)
enable_testing()

add_subdirectory(core)
add_subdirectory(ui)
add_subdirectory(app)
add_subdirectory(tests)
