# Seen with Traefik 3.7. Each setting is one key, and lists have the names 0, 1, ... A list of objects may have any names.
version: 1
name: Traefik
ignore-case: true
recognize:
  - keys: http/routers/*/rule
  - keys: tcp/routers/*/rule
  # A router that has lost its rule.
  - keys: [http/routers/*/service, http/services/*/loadBalancer/**]
  - keys: [tcp/routers/*/service, tcp/services/*/loadBalancer/**]
  - keys: udp/routers/*/service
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
        # A rule is an expression in Go, which ends at a line break after an argument or a closing parenthesis.
        pattern: &ruleGrammar >-
          (?xs) (?(DEFINE)
          (?<gap> (?: \s | //\N* | /\*.*?\*/ )*+ )
          (?<escape> \\ (?: [abfnrtv\\"] | [0-3][0-7]{2} | x[[:xdigit:]]{2} | (?:u|U[[:xdigit:]]{4})[[:xdigit:]]{4} ) )
          (?<string> `[^`]++` | "(?: [^"\\\n] | (?&escape) )++" )
          (?<matcher> \w+ [ \t]* \( (?: (?&gap) (?&string) [ \t\r]* (?: ,(?&gap) | (?=\)) ) )++ \) )
          (?<term> (?&gap) (?: !(?&gap) )*+ (?: (?&matcher) | \( (?&rule) \) ) [ \t\r]* )
          (?<rule> (?&term) (?: (?: && | \|\| ) (?&term) )*+ )
          ) ^(?&rule)(?&gap)$
        message: &ruleForm >-
          A rule has the form Matcher(`value`), with backticks around each argument. No argument may be empty.
          Join matchers with && or ||, and break a line only after these.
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
      # A matcher may also be written as PATHPREFIX, Pathprefix or pathprefix. In a condition, \x5c is a backslash.
      - when: >-
          not ruleSyntax matches '(?-i)^v2\z' and rule matches '(?x) (?:^|[&|]) [\s!(]*+
          (?! (?-i: ClientIP | PathPrefix | (?:Host|Path|Header|Query)Regexp )\b
          | (?=(?-i: [A-Z]+ | .[a-z]+ )\b) (?: ClientIP | PathPrefix | Method | (?:Host|Path|Header|Query)(?:Regexp)? )\b )
          \w+ \s*\(\s*[`"]'
        field: rule
        message: >-
          The rule has an unknown matcher. Use Host, HostRegexp, Path, PathPrefix, PathRegexp, Method, Header,
          HeaderRegexp, Query, QueryRegexp or ClientIP.
        effect: Traefik answers 404 for the router.
      - when: >-
          ruleSyntax matches '(?-i)^v2\z' and rule matches '(?x) (?:^|[&|]) [\s!(]*+
          (?! (?-i: ClientIP | PathPrefix | HostHeader | (?:Host|Headers)Regexp )\b
          | (?=(?-i: [A-Z]+ | .[a-z]+ )\b)
          (?: ClientIP | Path(?:Prefix)? | Method | Query | HostHeader | (?:Host|Headers)(?:Regexp)? )\b )
          \w+ \s*\(\s*[`"]'
        field: rule
        message: >-
          The rule has an unknown matcher. With ruleSyntax v2, use Host, HostHeader, HostRegexp, Path, PathPrefix, Method,
          Headers, HeadersRegexp, Query or ClientIP.
        effect: Traefik answers 404 for the router.
      - when: &tooManyArguments >-
          not ruleSyntax matches '(?-i)^v2\z' and rule matches '(?x) (?(DEFINE)
          (?<argument> \s* (?: `[^`]*` | "(?:\x5c.|[^"])*+" ) \s* ) )
          \b (?: (?: Host(?:SNI)?(?:Regexp)? | Path(?:Prefix|Regexp)? | Method | ClientIP | ALPN ) \s*\(
          | Query(?:Regexp)? \s*\( (?&argument), ) (?&argument), (?&argument)'
        field: rule
        message: A matcher has too many arguments. Repeat it for each value, joined by ||, or set ruleSyntax to v2.
        effect: Traefik answers 404 for the router.
      - when: >-
          not ruleSyntax matches '(?-i)^v2\z' and rule matches '(?x) (?(DEFINE)
          (?<argument> \s* (?: `[^`]*` | "(?:\x5c.|[^"])*+" ) \s* ) )
          \b Header(?:Regexp)? \s*\( (?&argument) (?! ,(?&argument) ,?\s*\) )'
        field: rule
        message: Header and HeaderRegexp take a name and a value.
        effect: Traefik answers 404 for the router.
      # Query also takes a pair as name=value.
      - when: >-
          ruleSyntax matches '(?-i)^v2\z' and rule matches '(?x) (?(DEFINE)
          (?<argument> \s* (?: `[^`]*` | "(?:\x5c.|[^"])*+" ) \s* )
          (?<both> (?=\s*[`"][^`"=]*=) (?&argument),?+ ) (?<half> (?!(?&both)) (?&argument),?+ ) )
          \b (?: Headers(?:Regexp)? \s*\( (?: (?&argument),(?&argument),?+ )*+ (?&argument)
          | Query \s*\( (?: (?&both) | (?&half) (?&both)*+ (?&half) )*+ (?&half) )'
        field: rule
        message: With ruleSyntax v2, Headers, HeadersRegexp and Query take pairs of a name and a value.
        effect: Traefik answers 404 for the router.
      - when: >-
          rule matches '(?x) \b Path(?:Prefix)? \s*\( (?: \s*[`"][^`"]*[`"]\s*, )* \s*[`"] [^/`"]'
        field: rule
        message: A path in the rule must begin with a slash.
        effect: Traefik answers 404 for the router.
      - when: &hostIsNotAscii >-
          rule matches '(?x) \b Host(?:Header|Regexp|SNIRegexp)? \s*\( (?: \s*[`"][^`"]*[`"]\s*, )* \s*[`"] [^`"]* [^\x00-\x7f]'
        field: rule
        message: A host in the rule must be ASCII. Write an international name in Punycode.
        effect: Traefik answers 404 for the router.
      - when: &invalidClientIp >-
          rule matches '(?x) (?(DEFINE) (?<byte> (?: 25[0-5] | 2[0-4]\d | 1\d\d | [1-9]?\d )\b ) (?<hex> [\da-f]{1,4}\b )
          (?<ipv4> (?&byte) (?:\.(?&byte)){3} )
          (?<ipv6> (?:(?&hex):){6} (?: (?&ipv4) | (?&hex):(?&hex) )
          | (?!(?::*(?&hex)){8}) (?:(?&hex) (?::(?&hex))*)? :: (?: (?:(?&hex):)* (?: (?&ipv4) | (?&hex) ) )? ) )
          \b ClientIP \s*\( (?: \s*[`"][^`"]*[`"]\s*, )* \s*[`"]
          (?! (?: (?&ipv4) (?:/(?:3[0-2]|[0-2]?\d))? | (?&ipv6) (?:/(?:12[0-8]|1[01]\d|\d\d?))? )? [`"] )'
        field: rule
        message: ClientIP takes an IP address or a CIDR range, such as 192.0.2.0/24.
        effect: Traefik answers 404 for the router.
      # The grammar of RE2. Double quotes double each backslash. With v2, a HostRegexp is a template instead.
      - when: &invalidRegexp >-
          not (ruleSyntax matches '(?-i)^v2\z' and rule matches 'Host(SNI)?Regexp') and rule matches '(?x) (?(DEFINE)
          (?<backslash> \x5c (?(<raw>)|\x5c) )
          (?<escape> (?-i) (?&backslash)
          (?: (?&backslash) | [pP](?:\{\^?\w+\}|\w) | [0AbBdDsSwWzafnrtvx] | [1-7][0-7] | (?!\k<quote>)[^[:alnum:]] ) )
          (?<literal> (?-i) (?&backslash)Q (?:(?!(?&backslash)E|\k<quote>).)*+ (?:(?&backslash)E)?+ )
          (?<posix> (?-i) \[:\^? (?: alnum|alpha|ascii|blank|cntrl|x?digit|graph|lower|print|punct|space|upper|word ) :\] )
          (?<class> \[ \^?+ \]?+
          (?: (?&posix) | (?&escape) | (?!\k<quote>|\[:[^\]`"]*:\]|(?-i)(?<!-)[a-z]-[A-Z])[^\]\x5c] )*+ \] )
          (?<group> \( (?: \?P?<\w+> | \?[imsU-]*: )?+ (?&regexp) \) )
          (?<repeat> (?: [*+?] | \{\d+(?:,\d*)?\} ) \??+ )
          (?<atom> (?&escape) | (?&literal) | (?&class) | (?&group) | (?!\k<quote>|(?&repeat))[^()\[|\x5c] )
          (?<regexp> (?: \| | \(\?[imsU-]+\) | (?&atom) (?&repeat)?+ )*+ ) )
          \b (?: (?:Host|HostSNI|Path)Regexp \s*\( | (?:Headers?|Query)Regexp \s*\( \s*[`"][^`"]*[`"]\s*, )
          \s* (?<quote> (?<raw>`) | "(?=(?:[^"\x5c]|\x5c\x5c)*+") ) (?! (?&regexp) \k<quote> )'
        field: rule
        message: A regular expression in the rule is not valid in Go, which has no lookarounds or backreferences.
        effect: Traefik answers 404 for the router.
  services:
    path: http/services/*/
    title: Services
    noun: Service
    effect: Traefik rejects the whole configuration.
    unknown-effect: Traefik rejects the whole configuration.
    columns:
      Service: "@name"
      Servers: first(loadBalancer.servers.*.url, weighted.services.*.name)
      Used By: users()
    closed: true
    known: [highestRandomWeight.services, middlewares]
    fields:
      loadBalancer:
        type: object
        closed: true
        known: [strategy, passiveHealthCheck, responseForwarding.flushInterval, serversTransport]
        fields: {passHostHeader: boolean, servers: [list, object]}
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
    known: [ruleSyntax, entryPoints, middlewares, tls]
    fields:
      rule: {type: string, required: true, pattern: *ruleGrammar, message: *ruleForm, effect: Traefik drops the router.}
      priority: integer
      service:
        refers: {to: tcpServices, extract: '^([^@]*)(?:@etcd)?$'}
        effect: Traefik drops the router.
    compute:
      appFolder: "@root"
    rules:
      - when: not service != ""
        message: The router has no service.
        effect: Traefik drops the router.
      - when: appFolder matches "^/"
        message: Traefik does not read keys that begin with a slash.
        effect: It never sees the router, unless a proxy adds this prefix as a namespace.
      - when: >-
          rule matches '(?x) (?:^|[&|]) [\s!(]*+
          (?! (?-i: ClientIP | HostSNI(?:Regexp)? )\b
          | (?=(?-i: [A-Z]+ | .[a-z]+ )\b) (?: ClientIP | ALPN | HostSNI(?:Regexp)? )\b )
          \w+ \s*\(\s*[`"]'
        field: rule
        message: The rule has an unknown matcher. Use HostSNI, HostSNIRegexp, ClientIP or ALPN.
        effect: Traefik drops the router.
      - when: *tooManyArguments
        field: rule
        message: A matcher has too many arguments. Repeat it for each value, joined by ||, or set ruleSyntax to v2.
        effect: Traefik drops the router.
      - when: *hostIsNotAscii
        field: rule
        message: A host in the rule must be ASCII. Write an international name in Punycode.
        effect: Traefik drops the router.
      - when: *invalidClientIp
        field: rule
        message: ClientIP takes an IP address or a CIDR range, such as 192.0.2.0/24.
        effect: Traefik drops the router.
      - when: *invalidRegexp
        field: rule
        message: A regular expression in the rule is not valid in Go, which has no lookarounds or backreferences.
        effect: Traefik drops the router.
      - when: >-
          rule matches '(?x) \b HostSNI \s*\( (?: \s*[`"][^`"]*[`"]\s*, )* \s*[`"] (?! (?: \* | (?:\*\.)?[\w.:-]+ )? [`"] )'
          or ruleSyntax matches '(?-i)^v2\z' and rule matches '(?x) \b HostSNI \s*\( (?: \s*[`"][^`"]*[`"]\s*, )* \s*[`"] \*\.'
        field: rule
        message: HostSNI takes * or an ASCII host name. Unless ruleSyntax is v2, the name may begin with “*.”.
        effect: Traefik drops the router.
      # Traefik only looks at the first host.
      - when: >-
          (not has tls or tls = false) and rule matches '(?x) ^(?> .*? \b HostSNI \s*\(\s*[`"] ) (?! \*?[`"] )'
        field: rule
        message: HostSNI with a host name needs TLS. Set tls to true, or use HostSNI(`*`).
        effect: Traefik drops the router.
      - when: >-
          rule matches '(?x) \b ALPN \s*\( (?: \s*[`"][^`"]*[`"]\s*, )* \s*[`"] (?-i:acme-tls/1) [`"]'
        field: rule
        message: The protocol acme-tls/1 is reserved for Traefik itself.
        effect: Traefik drops the router.
  tcpServices:
    path: tcp/services/*/
    title: TCP Services
    noun: Service
    columns:
      Service: "@name"
      Servers: loadBalancer.servers.*.address
      Used By: users()
  udpRouters:
    path: udp/routers/*/
    title: UDP Routers
    noun: Router
    effect: Traefik rejects the whole configuration.
    unknown-effect: Traefik rejects the whole configuration.
    columns:
      Router: "@name"
      Service: service
      Entry Points: entryPoints
    closed: true
    known: entryPoints
    fields:
      service:
        refers: {to: udpServices, extract: '^([^@]*)(?:@etcd)?$'}
        effect: Traefik drops the router.
    compute:
      appFolder: "@root"
    rules:
      - when: not service != ""
        message: The router has no service.
        effect: Traefik drops the router.
      - when: appFolder matches "^/"
        message: Traefik does not read keys that begin with a slash.
        effect: It never sees the router, unless a proxy adds this prefix as a namespace.
  udpServices:
    path: udp/services/*/
    title: UDP Services
    noun: Service
    columns:
      Service: "@name"
      Servers: loadBalancer.servers.*.address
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
