etcdscope_module(
  OPTIMISATION low
  SOURCES
  formatrules.cpp
  formatrules.h
  preferences.cpp
  preferences.h
  USES
  core/base
  core/values/content)
