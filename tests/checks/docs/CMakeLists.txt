foreach(name figures findings links modules)
  add_test(NAME docs_${name} COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/${name}")
  set_tests_properties(docs_${name} PROPERTIES LABELS unit TIMEOUT 300)
endforeach()
