# From Kratos' contrib/registry/etcd. Not tried with the program.
version: 1
name: Kratos
ignore-case: true
recognize:
  - keys: "*/*"
    where: has id and has name and has version and endpoints ~ "://"
objects:
  instances:
    path: "*/*"
    title: Instances
    noun: Instance
    role: instance
    format: json
    type: object
    effect: Clients can no longer look up this service.
    on-delete: A running instance does not register again while its lease lives.
    columns:
      Service: "@folder"
      Instance: id
      Address: endpoints
      Version: version
      TTL: "@ttl"
      Instances: siblings()
    fields:
      id: string
      name: {type: string, required: true, effect: Clients leave the instance out.}
      version: string
      metadata: object
      metadata.*: string
      endpoints: list
      endpoints.*: string
    compute:
      isOfService: same(name, @folder)
    rules:
      # A name or an ID with a slash spans several folders.
      - when: isOfService = false and not name ~ "/" and not id ~ "/"
        field: name
        message: The name differs from the service's folder.
        effect: Clients leave the instance out.
      - when: not has @lease
        message: The entry has no lease.
        effect: It stays after its process has ended.
