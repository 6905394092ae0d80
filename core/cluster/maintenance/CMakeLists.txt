etcdscope_module(
  OPTIMISATION low
  SOURCES
  maintenanceplan.cpp
  maintenanceplan.h
  maintenancerun.cpp
  maintenancerun.h
  snapshotsave.cpp
  snapshotsave.h
  USES
  core/base
  core/store
  core/cluster/health)
