# Seen with Traefik 3.7. Each setting is one key, and lists have the names 0, 1, ...
version: 1
name: Traefik
ignore-case: true
recognize:
  - keys: http/routers/*/rule
  - keys: tcp/routers/*/rule
  # A router that has lost its rule.
  - keys: [http/routers/*/service, http/services/*/loadBalancer/**]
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
    known: [entryPoints, ruleSyntax]
    fields:
      rule:
        type: string
        required: true
        pattern: '^((?:[\s!&|]++|\w+\s*\((?:[\s,]|`[^`]*`|"(?:\\.|[^"])*+")*+\)|\((?1)\))++)$'
        message: A rule has the form Host(`name`), with backticks around each argument.
        effect: Traefik answers 404 for the router.
      service:
        refers: {to: services, extract: '^([^@]*|.*\s)(?:@etcd)?$'}
        effect: Traefik answers 404 for the router.
      # A list may also be one value with commas. Traefik trims its names.
      middlewares:
        pattern: '\S'
        refers: {to: middlewares, extract: '(?:^|,)\s*([^@,]*[^@,\s])(?:@etcd)?\s*(?=,|\z)'}
        effect: Traefik answers 404 for the router.
      parentRefs:
        refers: {to: routers, extract: '(?:^|,)\s*([^@,]*[^@,\s])(?:@etcd)?\s*(?=,|\z)'}
        effect: Traefik answers 404 for the router.
      priority: integer
      tls: {closed: true, known: [options, certResolver, domains.*.main, domains.*.sans]}
      observability: {closed: true, known: traceVerbosity, fields: {accessLogs: boolean, metrics: boolean, tracing: boolean}}
    compute:
      childRouters: users()
      appFolder: "@root"
    rules:
      - when: not service != "" and childRouters = 0
        message: The router has no service.
        effect: Traefik answers 404 for the router.
      - when: appFolder matches "^/"
        message: Traefik does not read keys that begin with a slash.
        effect: It never sees the router, unless a proxy adds this prefix as a namespace.
  services:
    path: http/services/*/
    title: Services
    noun: Service
    effect: Traefik rejects the whole configuration.
    unknown-effect: Traefik rejects the whole configuration.
    columns:
      Service: "@name"
      Servers: first(loadBalancer.servers.url, weighted.services.name)
      Used By: users()
    closed: true
    known: [highestRandomWeight.services, middlewares]
    fields:
      loadBalancer:
        type: object
        closed: true
        known: [strategy, passiveHealthCheck, responseForwarding.flushInterval, serversTransport]
        fields: {passHostHeader: boolean, servers: list}
      loadBalancer.servers.*:
        type: object
        closed: true
        known: [fenced, scheme, port]
        fields: {weight: integer, preservePath: boolean}
      loadBalancer.servers.*.url:
        required: true
        pattern: '^[a-zA-Z][\w+.-]*://[^\s/]+\S*$'
        message: A server's URL has the form http://host:port.
        effect: The routers of this service fail.
      loadBalancer.healthCheck:
        closed: true
        known: [scheme, mode, path, method, interval, unhealthyInterval, timeout, hostname, headers]
        fields: {status: integer, port: integer, followRedirects: boolean}
      loadBalancer.sticky.cookie:
        closed: true
        known: [name, sameSite, path, domain]
        fields: {secure: boolean, httpOnly: boolean, maxAge: integer}
      weighted: {closed: true, known: [sticky.cookie, healthCheck], fields: {services.*.weight: integer}}
      weighted.services.*.name:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
      mirroring:
        closed: true
        known: healthCheck
        fields: {mirrorBody: boolean, maxBodySize: integer, mirrors.*.percent: integer}
      mirroring.service:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
      mirroring.mirrors.*.name:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this service fail.
      failover: {closed: true, known: [healthCheck, errors]}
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
    known: [circuitBreaker.expression, contentType, digestAuth.users, encodedCharacters, grpcWeb, ipWhiteList.sourceRange,
            passTLSClientCert, plugin, replacePathRegex.regex, replacePathRegex.replacement, stripPrefixRegex.regex]
    fields:
      addPrefix: {closed: true, known: prefix}
      basicAuth: {closed: true, known: [users, usersFile, realm, headerField], fields: {removeHeader: boolean}}
      buffering:
        known: retryExpression
        fields: {maxRequestBodyBytes: integer, memRequestBodyBytes: integer, maxResponseBodyBytes: integer,
                 memResponseBodyBytes: integer}
      chain: {closed: true}
      chain.middlewares:
        refers: {to: middlewares, extract: '(?:^|,)\s*([^@,]*[^@,\s])(?:@etcd)?\s*(?=,|\z)'}
        effect: The routers of this middleware fail.
      compress:
        known: [excludedContentTypes, includedContentTypes, encodings, defaultEncoding]
        fields: {minResponseBodyBytes: integer}
      errors: {known: [status, query]}
      errors.service:
        refers: {to: services, extract: '^([^@]*)(?:@etcd)?$'}
        effect: The routers of this middleware fail.
      forwardAuth:
        known: [address, authRequestHeaders, authResponseHeaders, authResponseHeadersRegex]
        fields: {trustForwardHeader: boolean, maxResponseBodySize: integer}
      headers:
        known: [customRequestHeaders, customResponseHeaders, accessControlAllowHeaders, accessControlAllowMethods,
                accessControlAllowOriginList, accessControlAllowOriginListRegex, accessControlExposeHeaders]
        fields: {accessControlAllowCredentials: boolean, accessControlMaxAge: integer, addVaryHeader: boolean,
                 stsSeconds: integer, stsIncludeSubdomains: boolean, stsPreload: boolean, forceSTSHeader: boolean,
                 frameDeny: boolean, contentTypeNosniff: boolean, browserXssFilter: boolean}
      inFlightReq: {closed: true, known: sourceCriterion, fields: {amount: integer}}
      ipAllowList: {closed: true, known: sourceRange, fields: {ipStrategy.depth: integer, rejectStatusCode: integer}}
      rateLimit: {closed: true, known: [period, sourceCriterion, redis], fields: {average: integer, burst: integer}}
      redirectRegex: {closed: true, known: [regex, replacement], fields: {permanent: boolean}}
      redirectScheme: {closed: true, known: [scheme, port], fields: {permanent: boolean}}
      replacePath: {closed: true, known: path}
      retry: {known: initialInterval, fields: {attempts: integer}}
      stripPrefix: {closed: true, known: prefixes, fields: {forceSlash: boolean}}
    secrets: [basicAuth.users.*, digestAuth.users.*, headers.customRequestHeaders.Authorization]
  transports:
    path: http/serversTransports/*/
    effect: Traefik rejects the whole configuration.
    fields: {insecureSkipVerify: boolean, disableHTTP2: boolean, maxIdleConnsPerHost: integer}
  models:
    path: http/models/*/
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
  # Last, because a key belongs to the first path that matches.
  unknown:
    path: "*/**"
    format: text
    rules:
      - when: '@key matches "^(http|tcp|udp|tls)/(?!(routers|services|middlewares|serversTransports|options|stores)/).*[^/]$"'
        message: Traefik has no setting with this name.
        effect: Traefik rejects the whole configuration.
