# Many tests mostly wait for a server, and others keep a core busy. So ./dev test gives ctest several job slots per
# core, and each test takes as many as it was measured to use. Long tests start first. `allTests` is set by the caller.
# The slots are only an upper limit. On a slower or busier machine, the script `gate` holds tests back.
set(slotsPerCore "$ENV{ETCDSCOPE_SLOTS_PER_CORE}")
if(NOT slotsPerCore)
  return()
endif()
# A test that was never measured may be long and busy. It starts early, and gets a core of its own.
set_tests_properties(${allTests} PROPERTIES COST 60 PROCESSORS ${slotsPerCore})
file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/costs.txt" lines REGEX "^[^#]")
foreach(line ${lines})
  separate_arguments(line)
  list(POP_FRONT line name seconds cpu)
  math(EXPR slots "1 + (${slotsPerCore} - 1) * ${cpu} / ${seconds}")
  set_tests_properties(${name} PROPERTIES COST ${seconds} PROCESSORS ${slots})
endforeach()
