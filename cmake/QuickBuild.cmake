# Most of the time a compiler needs for one of our files goes into reading Qt's headers. So what nearly every file
# includes is compiled ahead, once for each kind of target: core, widgets, and the tests of either. A set holds few
# headers on purpose: each one makes every compilation load more. Sources still include what they use;
# `-D CMAKE_DISABLE_PRECOMPILE_HEADERS=ON` shows an include that is missing.
set(STANDARD_HEADERS
    <algorithm>
    <array>
    <functional>
    <limits>
    <map>
    <memory>
    <optional>
    <utility>
    <variant>
    <vector>)
set(CORE_HEADERS
    <QByteArray>
    <QByteArrayList>
    <QByteArrayView>
    <QDateTime>
    <QElapsedTimer>
    <QHash>
    <QList>
    <QObject>
    <QPointer>
    <QString>
    <QStringList>
    <QTimer>
    <QUrl>
    ${STANDARD_HEADERS})
set(WIDGETS_HEADERS
    ${CORE_HEADERS}
    <QAbstractItemModel>
    <QAction>
    <QApplication>
    <QBoxLayout>
    <QKeyEvent>
    <QLabel>
    <QLineEdit>
    <QMenu>
    <QPainter>
    <QPushButton>
    <QScrollBar>
    <QToolButton>
    <QWidget>)

# The tests stand on Qt Test without its definitions: they name folders, so that each target would need headers
# of its own.
add_library(etcdscope_qttest INTERFACE)
target_include_directories(etcdscope_qttest SYSTEM
                           INTERFACE $<TARGET_PROPERTY:Qt6::Test,INTERFACE_INCLUDE_DIRECTORIES>)
target_compile_definitions(etcdscope_qttest INTERFACE QT_TESTLIB_LIB)
target_link_libraries(etcdscope_qttest INTERFACE $<LINK_ONLY:Qt6::Test>)

# Clang compiles much faster at -O0 than at -O1, and GCC does not. So with Clang, a module below
# OPTIMISATION high can be left unoptimised. GCC only takes the low ones down to -Og.
if(ETCDSCOPE_OPTIMISE_FROM STREQUAL "high" AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  set(ETCDSCOPE_MOSTLY_UNOPTIMISED ON)
endif()

function(etcdscope_header_set name)
  cmake_parse_arguments(SET "OPTIMISED;LESS_OPTIMISED" "" "HEADERS;LIBRARIES" ${ARGN})
  add_library(etcdscope_${name} OBJECT "${CMAKE_SOURCE_DIR}/cmake/precompiled.cpp")
  set_target_properties(etcdscope_${name} PROPERTIES AUTOMOC OFF AUTORCC OFF)
  target_link_libraries(etcdscope_${name} PRIVATE etcdscope_options Qt6::Core ${SET_LIBRARIES})
  target_precompile_headers(etcdscope_${name} PRIVATE ${SET_HEADERS})
  if(ETCDSCOPE_MOSTLY_UNOPTIMISED AND NOT SET_OPTIMISED)
    target_compile_options(etcdscope_${name} PRIVATE -O0)
  endif()
  if("Qt6::Widgets" IN_LIST SET_LIBRARIES)
    target_include_directories(etcdscope_${name} SYSTEM
                               PRIVATE $<TARGET_PROPERTY:Qt6::Network,INTERFACE_INCLUDE_DIRECTORIES>)
  endif()
  if(SET_LESS_OPTIMISED)
    target_compile_options(etcdscope_${name} PRIVATE $<$<NOT:$<CONFIG:Debug>>:-Og>)
    set_target_properties(etcdscope_${name} PROPERTIES EXCLUDE_FROM_ALL ON)
  elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    etcdscope_header_set(less_${name} LESS_OPTIMISED ${ARGN}) # these versions refuse a set of another level
  endif()
endfunction()
# Our own central headers instantiate many templates, which took half of the time of a batch. A change to one of them
# rebuilds most of the program anyway. tests/checks/layers reads the sources, so it still sees who includes what.
set(OUR_BASE_HEADERS <deque> <mutex> <set> <span> <QFile> <QRegularExpression> <QSet> <core/base/async/chained.h>
                     <core/base/async/onworker.h> <core/store/keystore.h>)
set(OUR_CORE_HEADERS
    ${OUR_BASE_HEADERS}
    <QJsonArray>
    <QJsonDocument>
    <QJsonObject>
    <core/edit/writes/keyspace.h>
    <core/keys/index/keyindex.h>
    <core/keys/query/query.h>
    <core/values/content/valuedecoder.h>
    <core/values/preferences/preferences.h>)
set(OUR_WIDGETS_HEADERS
    ${OUR_CORE_HEADERS}
    <QCheckBox>
    <QComboBox>
    <QDialog>
    <QHeaderView>
    <QPlainTextEdit>
    <QSplitter>
    <QStyledItemDelegate>
    <QTreeView>
    <core/connections/session/session.h>
    <ui/text/errortext.h>
    <ui/text/format.h>
    <ui/widgets/lists/groupedlist.h>
    <ui/widgets/messagebar.h>
    <ui/widgets/style/flatstyle.h>
    <ui/workspace/actionregistry.h>
    <ui/workspace/itempage.h>
    <ui/workspace/pageframe.h>
    <ui/workspace/sheets/sheet.h>
    <ui/workspace/workspace.h>)
set(TEST_HEADERS <QDir> <QProcess> <QRandomGenerator> <QSignalSpy> <QTemporaryDir> <QTest> <tests/support/waiting.h>)
set(WINDOW_TEST_HEADERS
    ${TEST_HEADERS}
    <QFileDialog>
    <QSettings>
    <app/window/application.h>
    <core/edit/writes/openkey.h>
    <core/edit/writes/stage/stageapply.h>
    <ui/keys/page/keysworkspace.h>
    <ui/keys/tree/keytreeview.h>
    <ui/window/frame/mainwindow.h>
    <ui/window/frame/sessionview.h>)
etcdscope_header_set(core_headers HEADERS ${CORE_HEADERS} ${OUR_CORE_HEADERS})
etcdscope_header_set(widgets_headers HEADERS ${WIDGETS_HEADERS} ${OUR_WIDGETS_HEADERS} LIBRARIES Qt6::Widgets)
etcdscope_header_set(core_tests_headers HEADERS ${CORE_HEADERS} ${OUR_CORE_HEADERS} ${TEST_HEADERS} LIBRARIES Qt6::Network
                     etcdscope_qttest)
etcdscope_header_set(widgets_tests_headers HEADERS ${WIDGETS_HEADERS} ${OUR_WIDGETS_HEADERS} ${WINDOW_TEST_HEADERS}
                     LIBRARIES Qt6::Network Qt6::Widgets etcdscope_qttest)
if(ETCDSCOPE_MOSTLY_UNOPTIMISED) # Clang refuses a set that was compiled at another level
  etcdscope_header_set(hot_headers OPTIMISED HEADERS ${CORE_HEADERS} ${OUR_BASE_HEADERS})
endif()

# etcdscope_quick_build(target [OPTIMISATION of a module])
#
# Gives a target the set that fits what it links, and our moc; to be called when all that it links is named.
function(etcdscope_quick_build target)
  get_target_property(libraries ${target} LINK_LIBRARIES)
  set(kind core)
  if("Qt6::Widgets" IN_LIST libraries)
    set(kind widgets)
  endif()
  if("etcdscope_qttest" IN_LIST libraries)
    string(APPEND kind _tests)
  endif()
  if("${ARGN}" STREQUAL "low" AND NOT ETCDSCOPE_OPTIMISE_FROM STREQUAL "low")
    # At this level GCC takes the copy of an empty std::optional for a use of its value.
    target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-Og;-Wno-maybe-uninitialized>")
  endif()
  get_target_property(options ${target} COMPILE_OPTIONS)
  if(options MATCHES "-Og" AND TARGET etcdscope_less_${kind}_headers)
    string(PREPEND kind less_)
  endif()
  if(ETCDSCOPE_MOSTLY_UNOPTIMISED AND "${ARGN}" STREQUAL "high")
    set(kind hot)
    set_property(GLOBAL APPEND PROPERTY ETCDSCOPE_OPTIMISED_MODULES ${target})
  elseif(ETCDSCOPE_MOSTLY_UNOPTIMISED)
    target_compile_options(${target} PRIVATE -O0)
  endif()
  target_precompile_headers(${target} REUSE_FROM etcdscope_${kind}_headers)
  # A header set fits only what is compiled with the same -fPIC. Qt asks for that flag on most systems. Elsewhere, for
  # example on Debian 13, CMake would compile executables with -fPIE.
  get_target_property(flags Qt6::Core INTERFACE_COMPILE_OPTIONS)
  if(UNIX AND NOT "-fPIC" IN_LIST flags)
    target_compile_options(${target} PRIVATE -fPIC)
  endif()
  if(CMAKE_HOST_UNIX)
    set_target_properties(${target} PROPERTIES AUTOMOC_EXECUTABLE "${CMAKE_BINARY_DIR}/moc") # see cmake/moc.in
  endif()
endfunction()

# Compiles the sources of a target some at a time, together with what moc writes for them. Most templates are then
# instantiated once for the batch. Names in unnamed namespaces have to be unique in the target.
function(etcdscope_compile_together target)
  set(batchSize 48)
  if(target MATCHES "^test_") # their files are longer
    set(batchSize 24)
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${ETCDSCOPE_UNITY} UNITY_BUILD_BATCH_SIZE ${batchSize})
  if(WIN32)
    cmake_language(EVAL CODE "cmake_language(DEFER CALL etcdscope_keep_windows_apart ${target})")
  endif()
  get_target_property(hasMoc ${target} AUTOMOC)
  if(hasMoc AND NOT CMAKE_CONFIGURATION_TYPES)
    # Older versions of CMake add this file only after they have made the batches.
    set(mocs "${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp")
    set_source_files_properties("${mocs}" PROPERTIES GENERATED ON SKIP_AUTOGEN ON)
    target_sources(${target} PRIVATE "${mocs}")
  endif()
endfunction()
