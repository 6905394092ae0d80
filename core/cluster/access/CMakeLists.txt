etcdscope_module(
  OPTIMISATION low
  SOURCES
  accessrules.cpp
  accessrules.h
  accountbook.cpp
  accountbook.h
  USES
  core/base
  core/store)
