etcdscope_room(
  text
  SOURCES
  charset.cpp
  charset.h
  charsetproposal.cpp
  codepagewindows.cpp
  codepagewindows.h
  duration.cpp
  duration.h
  naturalorder.cpp
  naturalorder.h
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
  base
  LIBRARIES
  PkgConfig::Formats)
if(NOT WIN32)
  target_link_libraries(etcdscope_text PRIVATE Iconv::Iconv)
endif()
