# From go-zero's core/discov. Not tried with the program.
version: 1
name: go-zero
recognize:
  - keys: "*"
    where: '@key matches "^\d+$" and has @lease and @value matches "^[\w.:\[\]-]+:\d+$"'
objects:
  instances:
    path: "*"
    title: Instances
    noun: Instance
    role: instance
    format: text
    pattern: '^[\w.:\[\]-]+:\d+$'
    message: An address has the form host:port.
    effect: Clients cannot reach the instance.
    on-delete: Since go-zero 1.9.0, a running instance registers again at once. Older versions do not.
    columns:
      Service: "@folder"
      Instance: "@name"
      Address: "@value"
      TTL: "@ttl"
      Instances: siblings()
    rules:
      - when: not has @lease
        message: The entry has no lease.
        effect: It stays after its process has ended.
