# Seen with Traefik 3.7. Each setting is one key, and lists have the names 0, 1, ...
version: 1
name: Traefik
ignore-case: true
recognize:
  - keys: http/routers/*/rule
  - keys: tcp/routers/*/rule
objects:
  routers:
    path: http/routers/*/
    title: Routers
    noun: Router
    effect: Traefik rejects the whole configuration.
    columns:
      Router: "@name"
      Rule: rule
      Service: service
      Entry Points: entryPoints
      Middlewares: middlewares
      Priority: priority
    closed: true
    known: [entryPoints, ruleSyntax, observability, tls.options, tls.certResolver, tls.domains]
    fields:
      rule:
        type: string
        required: true
        pattern: '^\s*[!(\s]*\w+\((?:`[^`]*`|"[^"]*"|[^`"''])*\)\s*$'
        message: A rule has the form Host(`name`), with backticks around each argument.
        effect: Traefik answers 404 for the router.
      service:
        type: string
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: Traefik answers 404 for the router.
      middlewares:
        type: [list, string]
        refers: {to: middlewares, extract: '(?:^|,)([^@,]+)(?:@etcd)?(?=,|\z)'}
        effect: Traefik answers 404 for the router.
      parentRefs:
        refers: {to: routers, extract: '^([^@]*)(?:@etcd)?$'}
        effect: Traefik answers 404 for the router.
      priority: integer
      tls: {closed: true}
    compute:
      childRouters: users()
    rules:
      - when: not has service and childRouters = 0
        message: The router has no service.
        effect: Traefik answers 404 for the router.
  services:
    path: http/services/*/
    title: Services
    noun: Service
    effect: Traefik rejects the whole configuration.
    columns:
      Service: "@name"
      Servers: first(loadBalancer.servers.url, weighted.services.name)
      Used By: users()
    closed: true
    known: [highestRandomWeight, middlewares]
    fields:
      loadBalancer:
        type: object
        closed: true
        known: [sticky, strategy, healthCheck, passiveHealthCheck, responseForwarding, serversTransport]
      loadBalancer.passHostHeader: boolean
      loadBalancer.servers: list
      loadBalancer.servers.*: {type: object, closed: true, known: [fenced, scheme, port]}
      loadBalancer.servers.*.url:
        type: string
        pattern: '^[a-zA-Z][\w+.-]*://[^\s/]+\S*$'
        message: A server's URL has the form http://host:port.
        effect: The routers of this service fail.
      loadBalancer.servers.*.weight: integer
      loadBalancer.servers.*.preservePath: boolean
      weighted.services.*.name:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
      weighted.services.*.weight: integer
      mirroring.service:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
      failover.service:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
      failover.fallback:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
  middlewares:
    path: http/middlewares/*/
    title: Middlewares
    noun: Middleware
    effect: Traefik rejects the whole configuration.
    unknown-effect: Traefik rejects the whole configuration.
    columns:
      Middleware: "@name"
      Type: names(@value)
      Used By: users()
    closed: true
    known: [addPrefix.prefix, buffering, circuitBreaker, compress, contentType, digestAuth, encodedCharacters, errors,
            forwardAuth, grpcWeb, inFlightReq, ipAllowList.sourceRange, ipWhiteList, passTLSClientCert, plugin,
            redirectRegex, redirectScheme.scheme, redirectScheme.port, replacePath, replacePathRegex, stripPrefix.prefixes,
            stripPrefixRegex, rateLimit.period, retry.initialInterval, headers.customRequestHeaders,
            headers.customResponseHeaders]
    fields:
      basicAuth: {closed: true, known: [users, usersFile, realm, headerField]}
      basicAuth.removeHeader: boolean
      chain.middlewares:
        refers: {to: middlewares, extract: '(?:^|,)([^@,]+)(?:@etcd)?(?=,|\z)'}
        effect: The routers of this middleware fail.
      rateLimit.average: integer
      rateLimit.burst: integer
      redirectScheme.permanent: boolean
      retry.attempts: integer
    secrets: [basicAuth.users.*, digestAuth.users.*, headers.customRequestHeaders.Authorization]
  transports:
    path: http/serversTransports/*/
  models:
    path: http/models/*/
  unknown:
    path: http/**
    format: text
    rules:
      - when: has @key and not @key matches "/$"
        message: Traefik has no setting with this name.
        effect: Traefik rejects the whole configuration.
  tcpRouters:
    path: tcp/routers/*/
    title: TCP Routers
    noun: Router
    effect: Traefik rejects the whole configuration.
    columns:
      Router: "@name"
      Rule: rule
      Service: service
      Entry Points: entryPoints
    closed: true
    known: [rule, ruleSyntax, entryPoints, middlewares, tls]
    fields:
      priority: integer
      service:
        refers: {to: tcpServices, extract: '^([^@]*)(?:@etcd)?$'}
        effect: Traefik drops the router.
  tcpServices:
    path: tcp/services/*/
    title: TCP Services
    noun: Service
    columns:
      Service: "@name"
      Servers: loadBalancer.servers.address
      Used By: users()
  certificates:
    path: tls/certificates/*/
    title: Certificates
    noun: Certificate
    effect: Traefik rejects the whole configuration.
    columns:
      Certificate: "@name"
      Expires: expiry(certFile)
    closed: true
    known: [certFile, keyFile, stores]
    secrets: keyFile
