# The program test_sanitized: the other parsers of foreign bytes, compiled once more with sanitizers, and the classes of
# tests that give them seeded mutations. ctest calls them sanitized_<class>. The budget is 5 minutes on 2 cores for this
# whole folder, compiling included. So only the parsers are compiled, and without optimisation. Their files also hold
# functions that need the rest of a module; the linker drops those, because no test here calls them.
add_executable(test_sanitized)

# The sources of one module of core, which are compiled as one unit. Without names: all of the module.
function(etcdscope_sanitized_sources module)
  string(REPLACE / _ name ${module})
  list(TRANSFORM ARGN APPEND .cpp OUTPUT_VARIABLE sources)
  if(NOT sources)
    get_target_property(sources etcdscope_core_${name} SOURCES)
    list(FILTER sources INCLUDE REGEX "^[^/].*[.]cpp$") # not headers, and not what moc writes
  endif()
  list(TRANSFORM sources PREPEND "${CORE}/${module}/")
  target_sources(test_sanitized PRIVATE ${sources})
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${name} SKIP_AUTOGEN ON)
endfunction()

etcdscope_sanitized_sources(
  apps/definitions appanalysis appchanges appdefinition appexpression appfieldchecks apppattern appvalues definitionparser)
etcdscope_sanitized_sources(
  base crc32c diagnosticlog files/envelope error files/filepaths files/fileaccess files/owneronly printable steadytime
  threadclock jsonparser utf8 files/wholefile)
# Exceptions are for GCC; see core/base/CMakeLists.txt. Clang then refuses the precompiled headers.
set_source_files_properties(
  "${CORE}/base/jsonparser.cpp" PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS -fexceptions
                                           COMPILE_DEFINITIONS BOOST_NO_EXCEPTIONS)
etcdscope_sanitized_sources(cluster/health polling/metrics polling/metricseries)
etcdscope_sanitized_sources(commands quoting txnsource)
etcdscope_sanitized_sources(
  analysis/datadir loggedrequest logrecord raftlog raftlogbuilder segmentscan snapfile logreplay replay/replayedaccounts
  replay/replayedcluster replay/replayedkeys replay/requestapplier replay/solevoter)
etcdscope_sanitized_sources(
  edit/writes journal storage/savedwork storage/secretfilter stage/stagedchange storage/workkey write
  storage/writeaheadfile)
etcdscope_sanitized_sources(keys/index decodedkey indexfile indexwalk keyblock keychanges keycursor keyindex keytree)
etcdscope_sanitized_sources(keys/search fuzzypattern keymatcher searchreading wildcardpattern)
etcdscope_sanitized_sources(values/kubernetes)
etcdscope_sanitized_sources(
  analysis/logs jsonlogline logframe logjson logline logmessage logquote logrecord logtime logwarning textlogline)
etcdscope_sanitized_sources(
  client/net endpoints/endpointset endpoints/etcdlink endpoints/pathprefix tls/tlsfile tls/tlskey tls/tlspkcs12 token
  endpoints/unixendpoint)
etcdscope_sanitized_sources(values/preferences formatrules)
etcdscope_sanitized_sources(
  connections/profiles addresslist commandreader etcdctloptions etcdkeeperimport foreignconnections givenoptions
  pastedscript profiledocument profileimport profilejson sshcommand unusedwords)
etcdscope_sanitized_sources(
  keys/query language/bareliteral fields/catalogsampler language/completion language/exactdecimal fields/fieldcatalog
  fields/fieldcomparison fields/fieldfinder fields/fieldtree fields/kubectlcells fields/kubectlcolumns
  fields/lenientfields fields/objectfacts language/textescapes matchinglines plaintextsearch queriedvalue query querycells
  language/querycondition querymatcher language/querynumber language/queryparser language/querysyntax querytally
  language/querytext language/querytree language/textpattern textreplacer fields/valuefields)
etcdscope_sanitized_sources(client/rpc fieldscanner gatewayjson grpcframes gzip hotdecoder status)
etcdscope_sanitized_sources(
  client/snapshot boltreader keyorder packedreader packedsnapshot packedstream rawfile scratchfile snapshotcontents
  snapshotreader storedrecords versionlog boltlayout boltsalvager newestkeys salvage treesurvey)
etcdscope_sanitized_sources(store)
etcdscope_sanitized_sources(text)
etcdscope_sanitized_sources(analysis/timeline savedtimeline savedvisits)
etcdscope_sanitized_sources(edit/transactions txncommand txnparser)
etcdscope_sanitized_sources(
  transfer copyjob exportlines readableexport import/bundlereader import/csvlayout import/csvreader import/csvrows
  import/etcdctlreader import/putreader import/exportreader import/filenames import/jsonkeyreader import/jsonrecognition
  import/jsonrecord import/jsonstream import/linereaders import/plainjsonreader import/textformat import/v2dumpreader
  import/yamlevents import/yamlreader import/yamltext ignore/ignorerules ignore/memberinsertion ignore/ruledvalue
  ignore/wordpairs)
etcdscope_sanitized_sources(client/tunnel sshquestion tunnelsettings)
etcdscope_sanitized_sources(client/v2 errors keysjson v2entries v2listingreader)
etcdscope_sanitized_sources(values/validation)
etcdscope_sanitized_sources(values/content)
etcdscope_sanitized_sources(history/watch watchevent)
target_sources(test_sanitized PRIVATE "${CMAKE_SOURCE_DIR}/ui/workspace/fields/typedtext.cpp") # needs only QtCore

if(ETCDSCOPE_HAS_LIBFUZZER)
  set(SANITIZED_TIMEOUT 7200) # each seed gets its own run of libFuzzer
else()
  set(SANITIZED_TIMEOUT 600)
endif()
foreach(
  class
  fuzz/tst_mutatedanswers
  fuzz/tst_mutatedapps
  fuzz/tst_mutatedconfigs
  fuzz/tst_mutatedconnections
  fuzz/tst_mutatedcontent
  fuzz/tst_mutatedfilenames
  fuzz/tst_mutatedfiles
  fuzz/tst_mutatedjsonfiles
  fuzz/tst_mutatedlogins
  fuzz/tst_mutatedlogs
  fuzz/tst_mutatedobjects
  fuzz/tst_mutatedpackings
  fuzz/tst_mutatedqueries
  fuzz/tst_mutatedreplay
  fuzz/tst_mutatedtext
  fuzz/tst_mutatedtextfiles
  fuzz/tst_mutatedwal
  fuzz/tst_sanitizers
  unit/edit/tst_txnparser
  unit/values/kubernetes/tst_storedobject
  unit/client/snapshot/tst_hostilesnapshots
  unit/values/content/tst_hostilevalues
  unit/values/content/tst_jsonscanner)
  set(source "${CMAKE_SOURCE_DIR}/tests/${class}.cpp")
  target_sources(test_sanitized PRIVATE "${source}")
  set_source_files_properties("${source}" PROPERTIES UNITY_GROUP tests)
  string(REGEX REPLACE ".*/tst_" "" class ${class})
  add_test(NAME sanitized_${class} COMMAND test_sanitized tst_${class})
  # Recording the stack of each allocation is slow. Run test_sanitized itself to see them in a report.
  set_tests_properties(sanitized_${class} PROPERTIES LABELS sanitized TIMEOUT ${SANITIZED_TIMEOUT}
                                                     ENVIRONMENT ASAN_OPTIONS=malloc_context_size=0)
endforeach()

set_target_properties(test_sanitized PROPERTIES UNITY_BUILD ${ETCDSCOPE_UNITY} UNITY_BUILD_MODE GROUP
                                                AUTOMOC_EXECUTABLE "${CMAKE_BINARY_DIR}/moc")
configure_file(../unit/values/content/places.h.in places.h)
target_include_directories(test_sanitized PRIVATE "${CMAKE_CURRENT_BINARY_DIR}")
target_include_directories(test_sanitized SYSTEM PRIVATE "${TOMLPLUSPLUS_INCLUDE_DIR}" "${BOOST_JSON_INCLUDE_DIR}")
target_precompile_headers(test_sanitized PRIVATE ${CORE_HEADERS} <QDataStream> <QFile> <QJsonDocument> <QJsonObject>)
target_link_libraries(test_sanitized PRIVATE etcdscope_options etcdscope_testmain etcdscope_qttest etcdscope_proto
                                             OpenSSL::Crypto PkgConfig::Archive PkgConfig::Formats PkgConfig::Sodium Qt6::Core Qt6::Network)
target_compile_definitions(test_sanitized PRIVATE QT_FORCE_ASSERTS _GLIBCXX_ASSERTIONS)
# The modules' own builds report the warnings. With sanitizers, GCC adds false ones.
target_compile_options(test_sanitized PRIVATE -O0 -w -ffunction-sections -fdata-sections)
target_link_options(test_sanitized PRIVATE LINKER:--gc-sections)
if(ETCDSCOPE_HAS_SANITIZERS)
  target_compile_definitions(test_sanitized PRIVATE ETCDSCOPE_HAS_SANITIZERS)
  # The check of dynamic types would need the type information of the classes that are left out.
  target_compile_options(test_sanitized PRIVATE ${FUZZ_CHECKS} -fno-sanitize=vptr)
  target_link_options(test_sanitized PRIVATE ${FUZZ_CHECKS})
  # With its checks of null pointers, GCC cannot evaluate a constant in abseil, which a newer protobuf includes.
  if(TARGET absl::base AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(test_sanitized PRIVATE -fno-sanitize=null,nonnull-attribute,returns-nonnull-attribute)
  endif()
endif()
if(ETCDSCOPE_HAS_LIBFUZZER)
  execute_process(COMMAND "${CMAKE_CXX_COMPILER}" -print-file-name=libclang_rt.fuzzer_no_main-${CMAKE_SYSTEM_PROCESSOR}.a
                  OUTPUT_VARIABLE LIBFUZZER OUTPUT_STRIP_TRAILING_WHITESPACE)
  target_sources(test_sanitized PRIVATE libfuzzerrun.cpp)
  target_compile_definitions(test_sanitized PRIVATE ETCDSCOPE_HAS_LIBFUZZER)
  target_compile_options(test_sanitized PRIVATE -fsanitize=fuzzer-no-link)
  target_link_libraries(test_sanitized PRIVATE "${LIBFUZZER}")
  # The tables of coverage keep every function, also those that need the rest of a module.
  target_link_options(test_sanitized PRIVATE -no-pie LINKER:--unresolved-symbols=ignore-all)
endif()
