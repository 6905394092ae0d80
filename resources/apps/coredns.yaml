# Seen with CoreDNS 1.8; the fields are from plugin/etcd/msg/service.go.
version: 1
name: CoreDNS
ignore-case: true
recognize:
  - folder: skydns
    keys: "**"
    where: has host or has text
  # Many other values have a host, so another prefix needs a hint in the names.
  - folder: "*dns"
    keys: "*/**"
    where: has host or has text
  - keys: arpa/**
    where: has host
objects:
  records:
    path: "**"
    title: Records
    noun: Record
    names: dns
    format: json
    type: object
    effect: CoreDNS answers SERVFAIL for this name and the names above it.
    unknown-effect: CoreDNS ignores the field.
    columns:
      Name: dns(@name)
      Type:
        PTR: '@key matches "^arpa/"'
        MX: mail = true
        SRV: port > 0
        A: host matches "^\d+(\.\d+){3}\z"
        AAAA: host matches "^[\da-f]*:[\da-f:.]+\z"
        CNAME: host != ""
        TXT: has text
      Target: first(host, text)
      Port: port
      Record TTL: ttl
    fields:
      host:
        type: string
        pattern: '^\S*$'
        message: A host cannot contain whitespace.
        effect: CoreDNS answers with a CNAME that leads nowhere.
        # A name may lie outside the zone.
        refers: {to: records, missing: ignore, extract: '^([^:]*[a-zA-Z][^:]*)$'}
      text: string
      group: string
      port: integer
      priority: integer
      weight: integer
      targetstrip: integer
      ttl: {type: integer, min: 0, max: 4294967295}
      mail: boolean
    compute:
      keysBelow: children()
      appFolder: "@root"
    rules:
      - when: not appFolder matches "^/"
        message: CoreDNS only reads keys that begin with a slash.
        effect: It never sees the record.
      - when: not host != "" and not text != ""
        message: The record has neither a host nor a text.
        effect: CoreDNS gives an empty answer.
      - when: keysBelow > 0
        message: Keys below this record hide it.
        effect: CoreDNS answers with those records instead.
      # CoreDNS reads all keys below a name, so the last part of a key may be any ID.
      - when: '@key matches "(?-i)[A-Z].*/"'
        message: A folder of the key has a capital letter.
        effect: CoreDNS serves the record only for the names above that folder.
