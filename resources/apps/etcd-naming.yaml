# From etcd's client/v3/naming/endpoints. Not tried with the program.
version: 1
name: etcd naming
ignore-case: true
recognize:
  - keys: "*"
    where: has Op and has Addr
objects:
  instances:
    path: "*"
    title: Instances
    noun: Instance
    role: instance
    format: json
    type: object
    effect: Clients skip the entry, and running clients keep the old address.
    columns:
      Service: "@folder"
      Instance: "@name"
      Address: Addr
      TTL: "@ttl"
      Instances: siblings()
    known: Metadata
    fields:
      Op: integer
      Addr: {type: string, required: true, effect: Clients cannot reach the instance.}
