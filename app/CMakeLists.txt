# The rest of the program but main(), so that tests can use it.
add_library(
  etcdscope_app STATIC
  connections/healthchecks.cpp
  connections/healthchecks.h
  connections/profileservices.cpp
  connections/profileservices.h
  connections/startlist.cpp
  connections/startlist.h
  files/fileopener.cpp
  files/fileopener.h
  files/filereopener.cpp
  files/filereopener.h
  files/logtab.cpp
  files/logtab.h
  files/recentfiles.cpp
  files/recentfiles.h
  measure/keyspart.h
  measure/measuredacts.cpp
  measure/measuredacts.h
  measure/measuredfolder.cpp
  measure/measuredfolder.h
  measure/measuredsearch.cpp
  measure/measuredsearch.h
  measure/measurement.cpp
  measure/measurement.h
  measure/processclock.cpp
  measure/processclock.h
  program.cpp
  program.h
  storage/cacheshelf.cpp
  storage/cacheshelf.h
  storage/conflictsdialog.cpp
  storage/conflictsdialog.h
  storage/healthstore.cpp
  storage/healthstore.h
  storage/historykeeper.cpp
  storage/historykeeper.h
  storage/keychainnotice.cpp
  storage/keychainnotice.h
  storage/waitingwork.cpp
  storage/waitingwork.h
  storage/workcleanup.cpp
  storage/workcleanup.h
  storage/workkeyring.cpp
  storage/workkeyring.h
  storage/workmessages.cpp
  storage/workmessages.h
  storage/workoffer.cpp
  storage/workoffer.h
  storage/workshelf.cpp
  storage/workshelf.h
  tabs/arrival.cpp
  tabs/arrival.h
  tabs/closedtabs.cpp
  tabs/closedtabs.h
  tabs/linkopener.cpp
  tabs/linkopener.h
  tabs/linksocket.cpp
  tabs/linksocket.h
  tabs/playgroundopener.cpp
  tabs/playgroundopener.h
  tabs/productionoffer.cpp
  tabs/productionoffer.h
  tabs/rememberedtabs.cpp
  tabs/rememberedtabs.h
  tabs/sessionrestore.cpp
  tabs/sessionrestore.h
  tabs/tabconnections.cpp
  tabs/tabconnections.h
  tabs/tabhandover.cpp
  tabs/tabhandover.h
  tabs/tabopener.cpp
  tabs/tabopener.h
  tour/playgroundlauncher.cpp
  tour/playgroundlauncher.h
  tour/samplecluster.cpp
  tour/samplecluster.h
  tour/samplesnapshot.cpp
  tour/samplesnapshot.h
  tour/samplewriter.cpp
  tour/samplewriter.h
  tour/tourguide.cpp
  tour/tourguide.h
  tour/tourpanel.cpp
  tour/tourpanel.h
  tour/tourstop.cpp
  tour/tourstop.h
  tour/troublemenu.cpp
  tour/troublemenu.h
  window/application.cpp
  window/application.h
  window/commandlinetask.cpp
  window/commandlinetask.h
  window/copydiffcommand.cpp
  window/copydiffcommand.h
  window/programdialogs.cpp
  window/programdialogs.h
  window/recentkeyfinder.cpp
  window/recentkeyfinder.h
  window/desktopcontrast.cpp
  window/desktopcontrast.h
  window/theme.cpp
  window/theme.h
  window/userdefinitions.cpp
  window/userdefinitions.h)
get_property(modules GLOBAL PROPERTY ETCDSCOPE_MODULES)
target_link_libraries(
  etcdscope_app
  PRIVATE etcdscope_options
          ${modules}
          OpenSSL::Crypto
          Qt6::Core
          Qt6::Gui
          Qt6::Network
          Qt6::Widgets
          $<$<BOOL:${ETCDSCOPE_FREEDESKTOP}>:Qt6::DBus>)
etcdscope_quick_build(etcdscope_app low)
etcdscope_compile_together(etcdscope_app)

set_source_files_properties(program.cpp PROPERTIES COMPILE_DEFINITIONS ETCDSCOPE_VERSION="${PROJECT_VERSION}")

if(WIN32)
  etcdscope_windows_program()
else()
  add_executable(etcdscope main.cpp "${CMAKE_SOURCE_DIR}/resources/appicon.qrc")
  set_target_properties(etcdscope PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
  # Of the copies of an inline function, the linker keeps the first. So the modules that are optimised come first.
  get_property(optimised GLOBAL PROPERTY ETCDSCOPE_OPTIMISED_MODULES)
  target_link_libraries(etcdscope PRIVATE ${optimised})
  target_link_libraries(etcdscope PRIVATE etcdscope_options etcdscope_app Qt6::Core Qt6::Gui Qt6::Network Qt6::Widgets)
  etcdscope_quick_build(etcdscope)
  if(APPLE AND ETCDSCOPE_BUNDLE)
    set(icon "${CMAKE_SOURCE_DIR}/resources/icons/etcdscope.icns")
    target_sources(etcdscope PRIVATE "${icon}")
    set_source_files_properties("${icon}" PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
    set_target_properties(etcdscope PROPERTIES MACOSX_BUNDLE ON OUTPUT_NAME Etcdscope
                                               MACOSX_BUNDLE_SHORT_VERSION_STRING "${PROJECT_VERSION}"
                                               MACOSX_BUNDLE_INFO_PLIST "${CMAKE_SOURCE_DIR}/packaging/Info.plist.in")
  endif()

  add_executable(etcdscope-cli main.cpp)
  set_target_properties(etcdscope-cli PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}" AUTOMOC OFF AUTORCC OFF)
  target_link_libraries(etcdscope-cli PRIVATE etcdscope_options etcdscope_app_cli Qt6::Core)
endif()
target_compile_definitions(etcdscope-cli PRIVATE ETCDSCOPE_CLI)

# `ninja update_translations` brings new texts into the files. English has plural forms alone.
file(GLOB_RECURSE TRANSLATABLE CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/app/*.cpp" "${CMAKE_SOURCE_DIR}/app/*.h"
     "${CMAKE_SOURCE_DIR}/ui/*.cpp" "${CMAKE_SOURCE_DIR}/ui/*.h")
set(TRANSLATIONS "${CMAKE_SOURCE_DIR}/translations")
set(LANGUAGES "${TRANSLATIONS}/etcdscope_de.ts" "${TRANSLATIONS}/etcdscope_zh_CN.ts")
qt_add_lupdate(etcdscope TS_FILES ${LANGUAGES} SOURCES ${TRANSLATABLE} OPTIONS -no-obsolete -locations none)
qt_add_lupdate(etcdscope_app TS_FILES "${TRANSLATIONS}/etcdscope_en.ts" SOURCES ${TRANSLATABLE} OPTIONS -no-obsolete
               -locations none -pluralonly)
qt_add_lrelease(etcdscope_app TS_FILES "${TRANSLATIONS}/etcdscope_en.ts" ${LANGUAGES} QM_FILES_OUTPUT_VARIABLE RELEASED
                OPTIONS -silent)
qt_add_resources(etcdscope_app translations PREFIX /i18n BASE "${CMAKE_CURRENT_BINARY_DIR}" FILES ${RELEASED})
if(NOT WIN32)
  qt_add_resources(etcdscope-cli cli_translations PREFIX /i18n BASE "${CMAKE_CURRENT_BINARY_DIR}" FILES ${RELEASED})
endif()

set(DOCS "${CMAKE_SOURCE_DIR}/docs")
file(GLOB_RECURSE MANUAL_FILES CONFIGURE_DEPENDS "${DOCS}/*.md" "${DOCS}/manual/*.png")
qt_add_resources(etcdscope_app manual PREFIX /docs BASE "${DOCS}" FILES ${MANUAL_FILES})
