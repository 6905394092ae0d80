# Everything of the program but main(), so that tests can use it.
add_library(
  etcdscope_app STATIC
  application.cpp
  application.h
  arrival.cpp
  arrival.h
  cacheshelf.cpp
  cacheshelf.h
  commandline.cpp
  commandline.h
  filekind.cpp
  filekind.h
  fileopener.cpp
  fileopener.h
  filereopener.cpp
  filereopener.h
  healthchecks.cpp
  healthchecks.h
  healthstore.cpp
  healthstore.h
  language.cpp
  language.h
  logtab.cpp
  logtab.h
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
  playgroundlauncher.cpp
  playgroundlauncher.h
  processstart.cpp
  processstart.h
  productionoffer.cpp
  productionoffer.h
  profileservices.cpp
  profileservices.h
  program.cpp
  program.h
  programdialogs.cpp
  programdialogs.h
  recentfiles.cpp
  recentfiles.h
  rememberedtabs.cpp
  rememberedtabs.h
  sessionrestore.cpp
  sessionrestore.h
  snapshotfaultsentence.cpp
  snapshotfaultsentence.h
  startlist.cpp
  startlist.h
  tabconnections.cpp
  tabconnections.h
  tabhandover.cpp
  tabhandover.h
  theme.cpp
  theme.h
  tour/samplecluster.cpp
  tour/samplecluster.h
  tour/samplesnapshot.cpp
  tour/samplesnapshot.h
  tour/samplewriter.cpp
  tour/samplewriter.h
  tour/tourstop.cpp
  tour/tourstop.h
  tour/troublemenu.cpp
  tour/troublemenu.h
  verbs/console.cpp
  verbs/console.h
  verbs/endpointagreement.cpp
  verbs/endpointagreement.h
  verbs/find.cpp
  verbs/find.h
  verbs/findtext.cpp
  verbs/findtext.h
  verbs/manifests.cpp
  verbs/manifests.h
  verbs/report.cpp
  verbs/report.h
  verbs/sourceoptions.cpp
  verbs/sourceoptions.h
  verbs/streams.cpp
  verbs/streams.h
  verbs/streamswindows.cpp
  verbs/streamswindows.h
  verbs/terminal.cpp
  verbs/terminal.h
  verbs/terminalsecrets.cpp
  verbs/terminalsecrets.h
  verbs/terminaltext.cpp
  verbs/terminaltext.h
  verbs/terminalwindows.cpp
  verbs/usage.cpp
  verbs/usage.h
  verbs/usageoutput.cpp
  verbs/usageoutput.h
  verbs/verbs.cpp
  verbs/verbs.h
  verbs/verbsource.cpp
  verbs/verbsource.h
  verbs/wal.cpp
  verbs/wal.h
  verbs/waloutput.cpp
  verbs/waloutput.h
  waitingwork.cpp
  waitingwork.h
  workoffer.cpp
  workoffer.h
  workshelf.cpp
  workshelf.h)
target_link_libraries(
  etcdscope_app
  PRIVATE etcdscope_options
          etcdscope_base
          etcdscope_text
          etcdscope_kubernetes
          etcdscope_values
          etcdscope_net
          etcdscope_rpc
          etcdscope_v2
          etcdscope_store
          etcdscope_snapshot
          etcdscope_datadir
          etcdscope_keys
          etcdscope_query
          etcdscope_edit
          etcdscope_history
          etcdscope_transfer
          etcdscope_objects
          etcdscope_coordination
          etcdscope_cluster
          etcdscope_preferences
          etcdscope_tunnel
          etcdscope_profiles
          etcdscope_session
          etcdscope_usage
          etcdscope_diagnosis
          etcdscope_logs
          etcdscope_timeline
          etcdscope_keychain
          etcdscope_playground
          etcdscope_models
          etcdscope_widgets
          etcdscope_ui_workspace
          etcdscope_ui_objectstext
          etcdscope_ui_datadirtext
          etcdscope_ui_datadir
          etcdscope_ui_query
          etcdscope_ui_usagetext
          etcdscope_ui_values
          etcdscope_ui_keys
          etcdscope_ui_leases
          etcdscope_ui_locks
          etcdscope_ui_watch
          etcdscope_ui_changes
          etcdscope_ui_transfer
          etcdscope_ui_clustertext
          etcdscope_ui_report
          etcdscope_ui_cluster
          etcdscope_ui_timeline
          etcdscope_ui_usage
          etcdscope_ui_access
          etcdscope_ui_connections
          etcdscope_ui_settings
          etcdscope_ui_help
          etcdscope_ui_window
          OpenSSL::Crypto
          Qt6::Core
          Qt6::Gui
          Qt6::Network
          Qt6::Widgets)
etcdscope_quick_build(etcdscope_app)
etcdscope_compile_together(etcdscope_app)

set_source_files_properties(program.cpp PROPERTIES COMPILE_DEFINITIONS ETCDSCOPE_VERSION="${PROJECT_VERSION}")

if(WIN32)
  etcdscope_windows_program()
else()
  add_executable(etcdscope main.cpp "${CMAKE_SOURCE_DIR}/resources/appicon.qrc")
  set_target_properties(etcdscope PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
  target_link_libraries(etcdscope PRIVATE etcdscope_options etcdscope_app Qt6::Core Qt6::Gui Qt6::Network Qt6::Widgets)
  etcdscope_quick_build(etcdscope)
endif()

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

set(MANUAL "${CMAKE_SOURCE_DIR}/docs/manual")
file(GLOB MANUAL_FILES CONFIGURE_DEPENDS "${MANUAL}/*.md" "${MANUAL}/pictures/*.png")
qt_add_resources(etcdscope_app manual PREFIX /manual BASE "${MANUAL}" FILES ${MANUAL_FILES})
