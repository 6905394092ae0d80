# A folder here is named like the folder of ui that it tests.
etcdscope_add_folders(*)
