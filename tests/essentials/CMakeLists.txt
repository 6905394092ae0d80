# What the program is for, in the window and on the command line. With the unit tests, this is what ./dev test runs.
etcdscope_window_tests(essentials)
etcdscope_test_classes(essentials CLASSES everydaywork members subcommands LABELS essential ui integration)
