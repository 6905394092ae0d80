# What a build for Windows needs, with MinGW-w64 on Debian and with MSYS2 alike.
target_compile_definitions(etcdscope_options INTERFACE WIN32_LEAN_AND_MEAN NOMINMAX _WIN32_WINNT=0x0A00 WINVER=0x0A00)
# Without these, the headers ask for DLLs. With them, either kind of library links.
target_compile_definitions(etcdscope_options INTERFACE NGHTTP2_STATICLIB LIBARCHIVE_STATIC SODIUM_STATIC YAML_DECLARE_STATIC)
# A batch of sources has more sections than a plain object file can count.
target_compile_options(etcdscope_options INTERFACE -Wa,-mbig-obj)
# The limits on nesting in our parsers count on the 8 MiB of stack that a thread has on Linux.
target_link_options(etcdscope_options INTERFACE LINKER:--stack,8388608)
target_link_libraries(etcdscope_options INTERFACE advapi32 bcrypt crypt32 iphlpapi ole32 psapi shell32 user32 userenv ws2_32)
set(CMAKE_AUTOMOC_MOC_OPTIONS -DQ_OS_WIN) # see moc.in: it may not read the header that defines this
if(NOT QT_FEATURE_zstd)
  set(CMAKE_AUTORCC_OPTIONS --no-zstd) # the rcc of the system that builds would use it
endif()

# The macros of windows.h would rename words in every source that follows in the same batch.
function(etcdscope_keep_windows_apart target)
  get_target_property(sources ${target} SOURCES)
  list(FILTER sources INCLUDE REGEX "^[^/].*[.]cpp$")
  foreach(source ${sources})
    if(EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${source}")
      file(STRINGS "${source}" includes REGEX "^#include <(qt_windows|winsock2|archive_entry)[.]h>")
      if(includes)
        set_source_files_properties("${source}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
      endif()
    endif()
  endforeach()
endfunction()

# A file is either a program with a window or one that a console waits for. So the program is etcdscope.dll, and two
# small files call it: etcdscope.exe, and etcdscope.com, which cmd and PowerShell find first.
# etcdscope-cli.exe is a third, so that the packages do not hold the core twice.
function(etcdscope_windows_program)
  set(folder "${CMAKE_SOURCE_DIR}/packaging/windows")
  set(ICON "${CMAKE_SOURCE_DIR}/resources/icons/etcdscope.ico")
  configure_file("${folder}/etcdscope.manifest.in" etcdscope.manifest @ONLY)
  configure_file("${folder}/etcdscope.rc.in" etcdscope.rc @ONLY)
  set(resources "${CMAKE_CURRENT_BINARY_DIR}/etcdscope.rc")
  set_source_files_properties("${resources}" PROPERTIES OBJECT_DEPENDS "${CMAKE_CURRENT_BINARY_DIR}/etcdscope.manifest;${ICON}")

  add_library(etcdscope_library SHARED "${folder}/etcdscope.def" "${CMAKE_SOURCE_DIR}/resources/appicon.qrc")
  target_link_libraries(etcdscope_library PRIVATE etcdscope_options etcdscope_app Qt6::Core Qt6::Gui Qt6::Network Qt6::Widgets)
  foreach(starter etcdscope etcdscope_console etcdscope-cli)
    add_executable(${starter} main.cpp "${resources}")
    set_target_properties(${starter} PROPERTIES AUTOMOC OFF AUTORCC OFF)
    target_compile_features(${starter} PRIVATE cxx_std_20)
    target_include_directories(${starter} PRIVATE "${CMAKE_SOURCE_DIR}")
    target_link_options(${starter} PRIVATE $<TARGET_PROPERTY:etcdscope_options,INTERFACE_LINK_OPTIONS>)
    target_link_libraries(${starter} PRIVATE etcdscope_library)
  endforeach()
  set_target_properties(etcdscope etcdscope_console etcdscope_library
                        PROPERTIES OUTPUT_NAME etcdscope PREFIX "" RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
  set_target_properties(etcdscope PROPERTIES WIN32_EXECUTABLE ON)
  set_target_properties(etcdscope_console PROPERTIES SUFFIX .com)
  set_target_properties(etcdscope-cli PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
  add_dependencies(etcdscope etcdscope_console etcdscope-cli)
endfunction()
