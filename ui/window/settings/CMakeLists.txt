etcdscope_module(
  OPTIMISATION low
  SOURCES
  programsettings.cpp
  programsettings.h
  settingsdialog.cpp
  settingsdialog.h
  USES
  core/base
  core/connections/profiles
  ui/text
  ui/widgets
  ui/workspace
  ui/connections
  LIBRARIES
  Qt6::Gui
  Qt6::Network
  Qt6::Widgets)
