etcdscope_module(
  OPTIMISATION high
  SOURCES
  charset.cpp
  charset.h
  codepagewindows.cpp
  codepagewindows.h
  declaredcharset.cpp
  declaredcharset.h
  duration.cpp
  duration.h
  exactshell.cpp
  exactshell.h
  naturalorder.cpp
  naturalorder.h
  pem.cpp
  pem.h
  secretnames.h
  shelloutput.cpp
  shelloutput.h
  shellprograms.h
  textinput.cpp
  textinput.h
  typednumbers.cpp
  typednumbers.h
  unpacker.cpp
  unpacker.h
  yamlparser.cpp
  yamlparser.h
  USES
  core/base
  LIBRARIES
  PkgConfig::Formats)
if(NOT WIN32)
  target_link_libraries(etcdscope_core_text PRIVATE Iconv::Iconv)
endif()
