# The cheap checks. `./dev package --test` installs the packages into bare systems.
add_test(NAME installed_files COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/installed" "${CMAKE_COMMAND}" "${CMAKE_BINARY_DIR}")
add_test(NAME portable_sources COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/portable")
add_test(NAME dev_packages COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/needs")
add_test(NAME workflows COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/workflows")
set_tests_properties(installed_files portable_sources dev_packages workflows PROPERTIES LABELS unit TIMEOUT 300)
set_tests_properties(workflows PROPERTIES SKIP_RETURN_CODE 77)

# packaging/make checks the program that is shipped. Here the same flags and the same check meet a small one.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT ETCDSCOPE_SANITIZE)
  foreach(probe probe_hardened probe_unhardened)
    add_executable(${probe} hardeningprobe.cpp)
    set_target_properties(${probe} PROPERTIES AUTOMOC OFF AUTORCC OFF)
  endforeach()
  target_link_libraries(probe_hardened PRIVATE etcdscope_hardening)
  target_compile_options(probe_hardened PRIVATE -O2 -g1)
  target_compile_options(probe_unhardened PRIVATE -O0 -g1 -fno-stack-protector -fno-stack-clash-protection
                                                  -U_FORTIFY_SOURCE -D_GLIBCXX_NO_ASSERTIONS)
  target_link_options(probe_unhardened PRIVATE -no-pie LINKER:-z,lazy,-z,execstack)
  add_test(NAME hardened_build COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/hardened" $<TARGET_FILE:probe_hardened>
                                       $<TARGET_FILE:probe_unhardened>)
  set_tests_properties(hardened_build PROPERTIES LABELS unit TIMEOUT 300)
endif()
