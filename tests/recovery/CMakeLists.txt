# The generated recovery plans, executed on real clusters.
add_executable(print_plan printplan.cpp)
target_link_libraries(print_plan PRIVATE etcdscope_options etcdscope_base etcdscope_commands etcdscope_datadir
                                         etcdscope_snapshot Qt6::Core Qt6::Network)
etcdscope_quick_build(print_plan)
add_test(NAME recovery_plans COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run.py" --planner "$<TARGET_FILE:print_plan>")
set_tests_properties(recovery_plans PROPERTIES LABELS integration SKIP_RETURN_CODE 77 TIMEOUT 600)
