etcdscope_tests(snapshot SOURCES boltfile.h USES base store snapshot)
etcdscope_test_classes(snapshot CLASSES hostilesnapshots keyorder newersnapshots LABELS unit)
