etcdscope_tests(snapshot SOURCES archivefile.h boltfile.h USES core/base core/store core/client/snapshot LIBRARIES PkgConfig::Archive PkgConfig::Formats)
etcdscope_test_classes(snapshot CLASSES hostilesnapshots keyorder newersnapshots packedsnapshots rawfile LABELS unit)
