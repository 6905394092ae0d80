# A folder here is named like the folder of core that it tests. `cli` has the program on a console.
etcdscope_add_folders(* */*)
