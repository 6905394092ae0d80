# Programs that measure, one JSON object a line. `./dev bench` builds and runs them; the target is `benches`.
# Each takes --endpoint but bench_search, bench_editor, bench_history, bench_logs, bench_wal and bench_view, which need no cluster.
set_directory_properties(PROPERTIES EXCLUDE_FROM_ALL ON)
add_custom_target(benches)

function(etcdscope_bench name)
  add_executable(${name} ${name}.cpp benchsupport.h)
  target_link_libraries(${name} PRIVATE etcdscope_options Qt6::Core ${ARGN})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
  etcdscope_quick_build(${name})
  add_dependencies(benches ${name})
endfunction()

foreach(bench bench_index bench_fill bench_call bench_churn bench_put bench_watch bench_values bench_bulk
              bench_save bench_beside bench_floor bench_history)
  etcdscope_bench(
    ${bench}
    Qt6::Network
    etcdscope_core_base
    etcdscope_core_client_net
    etcdscope_core_client_rpc
    etcdscope_proto
    etcdscope_core_client_v3
    etcdscope_core_store
    etcdscope_core_keys_feed etcdscope_core_keys_index etcdscope_core_keys_search
    etcdscope_core_edit_writes)
endforeach()
target_link_libraries(bench_save PRIVATE Qt6::Widgets etcdscope_ui_keys_editor etcdscope_ui_coordination_ttl etcdscope_core_analysis_timeline)
target_link_libraries(bench_values PRIVATE etcdscope_core_keys_query)
etcdscope_bench(bench_rates Qt6::Network etcdscope_core_client_net etcdscope_core_client_rpc etcdscope_proto etcdscope_core_client_v3 etcdscope_core_analysis_usage)

# The program itself, under the name by which scripts start it with --measure.
add_executable(etcdscope-measure "${CMAKE_SOURCE_DIR}/app/main.cpp")
target_link_libraries(etcdscope-measure PRIVATE etcdscope_options etcdscope_app Qt6::Core Qt6::Network Qt6::Widgets)
set_target_properties(etcdscope-measure PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}")
etcdscope_quick_build(etcdscope-measure)
add_dependencies(benches etcdscope-measure)

# Takes --endpoint of an etcd with --enable-v2.
etcdscope_bench(
  bench_v2
  Qt6::Network
  etcdscope_core_base
  etcdscope_core_client_net
  etcdscope_core_client_rpc
  etcdscope_core_client_v2
  etcdscope_core_store
  etcdscope_core_keys_feed etcdscope_core_keys_index etcdscope_core_keys_search)

etcdscope_bench(
  bench_editor
  Qt6::Network
  Qt6::Widgets
  etcdscope_core_base
  etcdscope_core_client_net
  etcdscope_core_client_rpc
  etcdscope_core_store
  etcdscope_core_values_content
  etcdscope_ui_widgets
  etcdscope_ui_edit_values)

# The tree itself, without a cluster.
etcdscope_bench(
  bench_view
  Qt6::Network
  etcdscope_qttest
  Qt6::Widgets
  etcdscope_core_base
  etcdscope_core_client_net
  etcdscope_core_client_rpc
  etcdscope_core_store
  etcdscope_core_keys_feed etcdscope_core_keys_index etcdscope_core_keys_search
  etcdscope_core_models
  etcdscope_ui_widgets
  etcdscope_ui_keys_tree)

# Opening a session; starts an etcd of its own.
etcdscope_bench(
  bench_open
  Qt6::Network
  etcdscope_qttest
  etcdscope_core_base
  etcdscope_core_client_net
  etcdscope_core_client_rpc
  etcdscope_core_store
  etcdscope_core_keys_feed etcdscope_core_keys_index etcdscope_core_keys_search
  etcdscope_core_edit_writes
  etcdscope_core_connections_session
  etcdscope_testsupport)

# Takes an endpoint and a transport, without options.
etcdscope_bench(bench_writes Qt6::Network etcdscope_core_connections_session etcdscope_core_transfer)

# Workspaces on a session.
etcdscope_bench(bench_coordination Qt6::Network Qt6::Widgets etcdscope_ui_coordination_leases etcdscope_ui_coordination_locks)
etcdscope_bench(bench_cluster Qt6::Network Qt6::Widgets etcdscope_qttest etcdscope_core_analysis_timeline etcdscope_ui_cluster_page
                etcdscope_core_playground etcdscope_testsupport)
etcdscope_bench(bench_tabs Qt6::Network Qt6::Widgets etcdscope_ui_keys_page)
etcdscope_bench(bench_selection Qt6::Network Qt6::Widgets etcdscope_qttest etcdscope_ui_keys_page)
etcdscope_bench(bench_slowlink Qt6::Network Qt6::Widgets etcdscope_core_cluster_access etcdscope_ui_keys_page)
etcdscope_bench(bench_timeline Qt6::Network Qt6::Widgets etcdscope_qttest etcdscope_core_analysis_timeline etcdscope_ui_cluster_page
                etcdscope_testsupport)
etcdscope_bench(bench_keeping Qt6::Network Qt6::Widgets etcdscope_core_cluster_maintenance etcdscope_ui_cluster_access)
etcdscope_bench(bench_estimate Qt6::Network Qt6::Widgets etcdscope_core_analysis_usage etcdscope_ui_workspace)
etcdscope_bench(bench_changes Qt6::Network Qt6::Widgets etcdscope_ui_edit_changes)
etcdscope_bench(bench_time Qt6::Network Qt6::Widgets etcdscope_ui_keys_page etcdscope_ui_watch)
etcdscope_bench(bench_query Qt6::Network Qt6::Widgets etcdscope_ui_keys_page etcdscope_core_analysis_datadir)
etcdscope_bench(bench_search Qt6::Network Qt6::Widgets etcdscope_ui_keys_browser etcdscope_core_client_v3)
target_sources(bench_search PRIVATE "${CMAKE_SOURCE_DIR}/tests/ui/keys/memorykeystore.cpp"
                                    "${CMAKE_SOURCE_DIR}/tests/ui/keys/memorykeystore.h")
etcdscope_bench(bench_replace Qt6::Network Qt6::Widgets etcdscope_ui_keys_page)
etcdscope_bench(bench_logs Qt6::Network Qt6::Widgets etcdscope_ui_analysis_timeline)
etcdscope_bench(bench_wal Qt6::Network Qt6::Widgets etcdscope_app etcdscope_core_analysis_datadir etcdscope_core_client_snapshot etcdscope_ui_window_frame)
etcdscope_bench(bench_tables Qt6::Network Qt6::Widgets etcdscope_ui_keys_tables)
etcdscope_bench(bench_apps Qt6::Network Qt6::Widgets etcdscope_core_apps_definitions etcdscope_ui_keys_tables)
etcdscope_bench(bench_transfer Qt6::Network Qt6::Widgets etcdscope_ui_transfer)
etcdscope_bench(bench_objects Qt6::Network Qt6::Widgets etcdscope_core_kubernetes etcdscope_core_analysis_datadir etcdscope_ui_workspace)
target_compile_definitions(bench_objects PRIVATE ETCDSCOPE_POD="${CMAKE_CURRENT_SOURCE_DIR}/pod.yaml")
etcdscope_bench(bench_sweep Qt6::Network Qt6::Widgets etcdscope_qttest etcdscope_app etcdscope_ui_window_frame etcdscope_ui_keys_page
                etcdscope_testsupport)
target_compile_definitions(bench_sweep PRIVATE ETCDSCOPE_PROGRAM="$<TARGET_FILE:etcdscope>")
add_dependencies(bench_sweep etcdscope)
etcdscope_bench(bench_salvage etcdscope_core_client_snapshot)
# WorkspaceBench has the SessionObservers of a tab. The other workspaces link them already.
foreach(bench apps changes coordination estimate keeping objects tables time)
  target_link_libraries(bench_${bench} PRIVATE etcdscope_core_analysis_timeline)
endforeach()

# For the script `instructions`. It needs no cluster, and prints no figures itself.
etcdscope_bench(bench_instructions etcdscope_core_transfer etcdscope_core_keys_query etcdscope_core_keys_feed etcdscope_core_keys_index etcdscope_core_keys_search etcdscope_core_client_snapshot etcdscope_core_client_rpc
                etcdscope_core_values_content)
if(ETCDSCOPE_LINKS_WITH_MOLD) # Valgrind 3.19 can fail to read the symbols of a program that mold has linked
  target_link_options(bench_instructions PRIVATE -fuse-ld=bfd)
endif()
file(CONFIGURE OUTPUT "${CMAKE_BINARY_DIR}/toolchain.json" CONTENT [[
{"compiler": "@CMAKE_CXX_COMPILER_ID@ @CMAKE_CXX_COMPILER_VERSION@", "qt": "@Qt6_VERSION@",
 "architecture": "@CMAKE_SYSTEM_PROCESSOR@"}
]] @ONLY)
