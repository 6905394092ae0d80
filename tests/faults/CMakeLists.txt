# The health verdict against etcdctl, on clusters with seeded faults.
add_executable(health_watch healthwatch.cpp)
target_link_libraries(health_watch PRIVATE etcdscope_options etcdscope_app etcdscope_core_base etcdscope_core_cluster_health etcdscope_core_connections_session
                                           etcdscope_ui_text etcdscope_ui_analysis_report Qt6::Core Qt6::Network Qt6::Widgets)
etcdscope_quick_build(health_watch)
set(play "${CMAKE_CURRENT_SOURCE_DIR}/run.py" --etcdscope "$<TARGET_FILE:etcdscope>" --watcher "$<TARGET_FILE:health_watch>")
add_test(NAME health_faults COMMAND ${play} --rounds 16 --jobs 2)
add_test(NAME one_fault COMMAND ${play} --seed 1 --round 2) # a starved member
set_tests_properties(health_faults one_fault PROPERTIES LABELS integration SKIP_RETURN_CODE 77 TIMEOUT 900 PROCESSORS 2)

set(incidents "${CMAKE_CURRENT_SOURCE_DIR}/incidents.py" "$<TARGET_FILE:etcdscope>" "$<TARGET_FILE:health_watch>")
add_test(NAME incidents COMMAND ${incidents} Incidents)
add_test(NAME steady_findings COMMAND ${incidents} SteadyFindings)
# The WAL of a follower beside a dead member, and the database of a follower. The slow tier has the other cases.
add_test(NAME hanging_disks COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/graphs.py" --etcdscope "$<TARGET_FILE:etcdscope>" --only-now
                                    --case 53 --case 60)
set_tests_properties(incidents steady_findings hanging_disks PROPERTIES LABELS integration SKIP_RETURN_CODE 77 TIMEOUT 600)
