# The seeds that have failed once. The suite replays them beside its own sample.

# etcdscope_replay_seed(name seed label command...)
#
# Adds the test <name>_seed_<seed>. Name a single function in the command, so that the replay stays short.
function(etcdscope_replay_seed name seed label)
  add_test(NAME ${name}_seed_${seed} COMMAND ${ARGN})
  set_tests_properties(${name}_seed_${seed} PROPERTIES LABELS ${label} TIMEOUT 600 SKIP_RETURN_CODE 77 ENVIRONMENT
                       "ETCDSCOPE_SEED=${seed};QT_QPA_PLATFORM=offscreen;LANGUAGE=en;ASAN_OPTIONS=malloc_context_size=0")
endfunction()

# A nested field comes twice, first with a wrong type.
etcdscope_replay_seed(sanitized_mutatedobjects 616471 sanitized "${CMAKE_COMMAND}" -E env ETCDSCOPE_FUZZ_RUNS=3000
                      $<TARGET_FILE:test_sanitized> tst_mutatedobjects examiningAgreesWithDecoding:protobuf)
# A Shift+click in the tree comes before the edit of a cell.
etcdscope_replay_seed(tst_randomwalk 616471 ui "${CMAKE_COMMAND}" -E env ETCDSCOPE_WALK=8,50 $<TARGET_FILE:test_ui_tours>
                      tst_randomwalk nothingIsLostOrWrittenUnseen:v3)
# A cell of a v2 key with a TTL is edited at an outdated revision, and the key is then deleted and recreated.
etcdscope_replay_seed(tst_randomwalk 970405 ui "${CMAKE_COMMAND}" -E env ETCDSCOPE_WALK=7,50 $<TARGET_FILE:test_ui_tours>
                      tst_randomwalk nothingIsLostOrWrittenUnseen:v2)
# Save runs in the New Key form, which an earlier step has left open.
etcdscope_replay_seed(tst_randomwalk 48163 ui "${CMAKE_COMMAND}" -E env ETCDSCOPE_WALK=13,50 $<TARGET_FILE:test_ui_tours>
                      tst_randomwalk nothingIsLostOrWrittenUnseen:v3)
# An alias without an anchor is a name, and an inline table has a line break.
etcdscope_replay_seed(syntax_agreement 616471 unit /usr/bin/python3 -B
                      "${CMAKE_SOURCE_DIR}/tests/unit/values/validation/agreement.py" $<TARGET_FILE:validate_cases>)
# Both sides add a member after a list, and the diff puts their versions into two conflicts.
etcdscope_replay_seed(tst_textmerge 418207 unit $<TARGET_FILE:test_values> tst_textmerge
                      "pythonAgreesWithSeededMerges:json by its key")
