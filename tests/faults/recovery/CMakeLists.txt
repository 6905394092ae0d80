# The generated recovery plans, executed on real clusters.
add_executable(print_plan printplan.cpp)
target_link_libraries(print_plan PRIVATE etcdscope_options etcdscope_core_base etcdscope_core_commands etcdscope_core_analysis_datadir
                                         etcdscope_core_client_snapshot Qt6::Core Qt6::Network)
etcdscope_quick_build(print_plan)
add_test(NAME recovery_plans COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run.py" --planner "$<TARGET_FILE:print_plan>")
add_test(NAME one_recovery COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run.py" --planner "$<TARGET_FILE:print_plan>" --round 0)
set_tests_properties(recovery_plans one_recovery PROPERTIES LABELS integration SKIP_RETURN_CODE 77 TIMEOUT 900)
