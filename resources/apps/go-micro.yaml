# From go-micro's registry/etcd. Not tried with the program.
version: 1
name: go-micro
ignore-case: true
recognize:
  - keys: "*/*"
    where: has name and has version and has nodes.id and has nodes.address
objects:
  instances:
    path: "*/*"
    title: Instances
    noun: Instance
    role: instance
    format: json
    type: object
    effect: Clients leave the instance out.
    on-delete: A running instance does not register again while its lease lives.
    columns:
      Service: "@folder"
      Instance: nodes.id
      Address: nodes.address
      Version: version
      TTL: "@ttl"
      Instances: siblings()
    fields:
      name: string
      version: string
      metadata: object
      metadata.*: string
      endpoints: list
      nodes: {type: list, required: true}
      nodes.*.id: string
      nodes.*.address: {type: string, required: true}
      nodes.*.metadata.*: string
