etcdscope_room(
  ui_traffic
  SOURCES
  trafficview.cpp
  trafficview.h
  LIBRARIES
  Qt6::Widgets)
