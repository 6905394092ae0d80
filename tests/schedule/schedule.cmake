# Many tests mostly wait for a server, and others keep a core busy. So ./dev test gives ctest several job slots per
# core, and each test takes as many as it was measured to use. Long tests start first.
set(slotsPerCore "$ENV{ETCDSCOPE_SLOTS_PER_CORE}")
if(NOT slotsPerCore)
  return()
endif()
# The costs are those of the preset dev. A preset with sanitizers says how many times longer its tests may take.
set(slowdown "$ENV{ETCDSCOPE_SLOWDOWN}")
if(NOT slowdown)
  set(slowdown 1)
endif()
file(STRINGS "${CMAKE_CURRENT_LIST_DIR}/costs.txt" lines REGEX "^[^#]")
foreach(line ${lines})
  separate_arguments(line)
  list(POP_FRONT line name seconds cpu)
  math(EXPR slots "1 + (${slotsPerCore} - 1) * ${cpu} / ${seconds}")
  math(EXPR timeout "(300 + 5 * ${seconds}) * ${slowdown}")
  set_tests_properties(${name} PROPERTIES COST ${seconds} PROCESSORS ${slots} TIMEOUT ${timeout})
endforeach()
