add_test(NAME docs_links COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/links")
set_tests_properties(docs_links PROPERTIES LABELS unit TIMEOUT 120)
