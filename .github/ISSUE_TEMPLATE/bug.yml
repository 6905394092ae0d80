name: Bug report
description: Something is wrong, slow or confusing
body:
  - type: markdown
    attributes:
      value: >-
        Issues are public. Remove passwords, tokens and private values from text and screenshots, and attach no snapshot.
        For a vulnerability, follow SECURITY.md instead.
  - type: textarea
    id: steps
    attributes:
      label: What did you do, and what happened?
      description: If it also happens in the playground, describe the steps there.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The output of `etcdscope --version`, your operating system, and the version of etcd.
    validations:
      required: true
  - type: input
    id: connection
    attributes:
      label: Connection
      description: For example TLS, a password, a proxy, an ssh or kubectl tunnel, or a snapshot file.
