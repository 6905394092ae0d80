# The health verdict against etcdctl, on clusters with seeded faults.
add_executable(health_watch healthwatch.cpp)
target_link_libraries(health_watch PRIVATE etcdscope_options etcdscope_app etcdscope_base etcdscope_cluster etcdscope_session
                                           etcdscope_ui_clustertext etcdscope_ui_report Qt6::Core Qt6::Network Qt6::Widgets)
etcdscope_quick_build(health_watch)
