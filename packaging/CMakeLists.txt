# What `cmake --install` puts into a prefix. packaging/make builds every package from that.
include(GNUInstallDirs)
install(TARGETS etcdscope etcdscope-cli BUNDLE DESTINATION .)
if(WIN32)
  install(TARGETS etcdscope_console etcdscope_library RUNTIME DESTINATION "${CMAKE_INSTALL_BINDIR}")
endif()
# No link leads out of docs, so all of them work in the installed copy.
install(DIRECTORY "${CMAKE_SOURCE_DIR}/docs" DESTINATION "${CMAKE_INSTALL_DOCDIR}" PATTERN screenshots EXCLUDE)
if(NOT ETCDSCOPE_FREEDESKTOP)
  return()
endif()

set(ID io.github.etcdscope.Etcdscope)
set(ETCDSCOPE_SCREENSHOTS_URL "" CACHE STRING "Web address of the folder docs/screenshots, for software centres")

# Without a web address, the metainfo names no screenshots. packaging/make adds files to the packages that lie in /usr.
file(READ ${ID}.metainfo.xml.in metainfo)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ID}.metainfo.xml.in)
if(NOT ETCDSCOPE_SCREENSHOTS_URL)
  string(REGEX REPLACE " *<screenshots>.*</screenshots>\n" "" metainfo "${metainfo}")
endif()
file(CONFIGURE OUTPUT ${ID}.metainfo.xml CONTENT "${metainfo}" @ONLY)
string(REGEX MATCH "<release [^>]*date=\"([0-9-]+)\"" release "${metainfo}")
set(RELEASE_DATE "${CMAKE_MATCH_1}")
configure_file(etcdscope.1.in etcdscope.1 @ONLY)

install(FILES ${ID}.desktop DESTINATION "${CMAKE_INSTALL_DATADIR}/applications")
install(FILES "${CMAKE_CURRENT_BINARY_DIR}/${ID}.metainfo.xml" DESTINATION "${CMAKE_INSTALL_DATADIR}/metainfo")
foreach(program etcdscope etcdscope-cli)
  install(FILES "${CMAKE_CURRENT_BINARY_DIR}/etcdscope.1" RENAME ${program}.1 DESTINATION "${CMAKE_INSTALL_MANDIR}/man1")
  install(FILES etcdscope.bash RENAME ${program} DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions")
endforeach()
install(FILES ${ID}.svg DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps")
foreach(size 16 22 24 32 48 64 128 256 512)
  install(FILES "${CMAKE_SOURCE_DIR}/resources/icons/etcdscope-${size}.png" RENAME ${ID}.png
          DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/${size}x${size}/apps")
endforeach()
