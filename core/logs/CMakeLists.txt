etcdscope_room(
  logs
  SOURCES
  logdigest.h
  logline.h
  USES
  base
  text)
