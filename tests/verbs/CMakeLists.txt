# The verbs of the program itself, as a shell runs them.
add_test(NAME verb_find COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/find" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_usage COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/usage" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_manifests COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/manifests" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_report COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/report" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_recovery COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/recovery" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_backups COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/backups" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_wal COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/wal" "$<TARGET_FILE:etcdscope>")
add_test(NAME verb_releases COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/releases" "$<TARGET_FILE:etcdscope>")
add_test(NAME query_agreement COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/agreement" "$<TARGET_FILE:etcdscope>")
set_tests_properties(verb_find verb_usage verb_manifests verb_recovery verb_report verb_wal verb_releases query_agreement
                     verb_backups PROPERTIES LABELS integration SKIP_RETURN_CODE 77 TIMEOUT 400)
add_test(NAME verb_cli COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/cli" "$<TARGET_FILE:etcdscope-cli>" "$<TARGET_FILE:etcdscope>")
set_tests_properties(verb_cli PROPERTIES LABELS integration TIMEOUT 400)
