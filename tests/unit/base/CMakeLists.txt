etcdscope_tests(base USES base)
etcdscope_test_classes(base CLASSES backoff call diagnosticlog error fileaccess fileclaim filepaths firstanswer heartbeat onworker owneronly printable result slicer varint wholefile LABELS unit)
