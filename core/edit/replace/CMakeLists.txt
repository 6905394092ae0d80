etcdscope_module(
  OPTIMISATION medium
  SOURCES
  keyreplacer.cpp
  keyreplacer.h
  replacescan.cpp
  replacescan.h
  USES
  core/base
  core/values/content
  core/values/kubernetes
  core/values/preferences
  core/store
  core/keys/feed
  core/keys/query
  core/keys/search
  core/edit/writes)
