# From the source of APISIX 3.21 (schema_def.lua, init.lua, admin/, plugins/). Not tried with the program.
version: 1
name: APISIX
app-version: "3.21"
recognize:
  - keys: [routes/, upstreams/]
    where: "@value = init_dir"
  # A placeholder may have been deleted, or left out of a copy.
  - keys: [routes/, "*/*"]
    where: "@value = init_dir"
  - keys: [upstreams/, "*/*"]
    where: "@value = init_dir"
  - folder: apisix
    keys: routes/*
    where: has uri or has uris
objects:
  routes:
    path: routes/*
    title: Routes
    noun: Route
    format: json
    type: object
    effect: APISIX keeps the old value until it restarts, and then drops it.
    columns:
      Route: "@name"
      Name: name
      URI: first(uri, uris)
      Host: first(host, hosts)
      Upstream: upstream_id
      Service: service_id
      Enabled: same(first(status, 1), 1)
      Plugins: names(plugins)
    closed: true
    known: script_id
    fields:
      id: &id
        type: [string, integer]
        pattern: '^[a-zA-Z0-9_.-]{1,64}$'
        message: An ID has up to 64 letters, digits, dots, hyphens and underscores.
      name: &name {type: string, pattern: '(?s)^.{1,256}$', message: A name has 1 to 256 characters.}
      desc: &description {type: string, pattern: '(?s)^.{0,256}$', message: A description has at most 256 characters.}
      labels: &labels
        type: object
        fields:
          "*": {type: string, pattern: '^\S{1,256}$', message: A label has 1 to 256 characters and no whitespace.}
      create_time: integer
      update_time: integer
      uri: {type: string, pattern: '.'}
      uris: &texts {type: list, fields: {"*": string}}
      methods:
        type: list
        fields:
          "*": &method {type: string, allowed: [GET, POST, PUT, DELETE, PATCH, HEAD, OPTIONS, CONNECT, TRACE, PURGE]}
      host: &host
        type: string
        pattern: '^(\*|\*?[0-9a-zA-Z._:\[\]-]+)$'
        message: A host is a name or an address, without a scheme, a path or whitespace.
      hosts: &hosts {type: list, fields: {"*": *host}}
      remote_addr: &address
        type: string
        pattern: '^(((25[0-5]|2[0-4]\d|1?\d?\d)(\.(?=\d)|(?![.\d]))){4}(/([12]?\d|3[0-2]))?|[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]+(/\d{1,3})?)$'
        message: The value must be an IP address or a CIDR range.
      remote_addrs: {type: list, fields: {"*": *address}}
      timeout: &timeout
        type: object
        fields:
          connect: &seconds {type: number, required: true, pattern: '^[0.]*[1-9]', message: A timeout must be above 0.}
          send: *seconds
          read: *seconds
      vars: list
      filter_func: {type: string, pattern: '^function', message: filter_func must begin with the word function.}
      script: string
      enable_websocket: boolean
      priority: integer
      status: {type: integer, allowed: [0, 1]}
      upstream_id: {type: [string, integer], refers: upstreams, effect: APISIX answers 502 for the route.}
      service_id: {type: [string, integer], refers: services, effect: APISIX answers 404 for the route.}
      plugin_config_id: {type: [string, integer], refers: pluginConfigs, effect: APISIX answers 503 for the route.}
      plugins: &plugins
        type: object
        fields:
          traffic-split.rules.*.weighted_upstreams.*:
            fields:
              upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
              upstream.tls.client_cert_id: {refers: certificates}
          grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
          "*.anonymous_consumer": {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
          multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
      upstream: &upstream
        type: object
        closed: true
        fields: &upstreamFields
          id: *id
          name: *name
          desc: *description
          labels: *labels
          create_time: integer
          update_time: integer
          # A map of addresses to weights, or a list.
          nodes:
            type: [object, list]
            fields:
              "*": &count {type: integer, min: 0}
              "0":
                type: object
                fields:
                  host: *host
                  port: &port {type: integer, min: 1, max: 65535}
                  weight: {type: integer, min: 0, required: true}
                  priority: integer
                  metadata: object
          nodes.0.host: {required: true}
          warm_up_conf:
            type: object
            closed: true
            fields:
              slow_start_time_seconds: {type: integer, min: 1, required: true}
              min_weight_percent: {type: integer, min: 1, max: 100, required: true}
              interval: &positive {type: integer, min: 1}
              aggression: {type: number, min: 0.01}
              startup_grace_period_seconds: *count
          retries: *count
          retry_timeout: {type: number, min: 0}
          timeout: *timeout
          tls:
            type: object
            fields:
              client_cert_id:
                {type: [string, integer], refers: certificates, effect: APISIX answers 502 for the routes of this upstream.}
              client_cert: string
              client_key: string
              verify: boolean
              ca_certs: *texts
          keepalive_pool:
            type: object
            fields: {size: *positive, idle_timeout: {type: number, min: 0}, requests: *positive}
          type: string
          checks:
            type: object
            fields:
              active:
                type: object
                required: true
                fields:
                  type: &checkType {type: string, allowed: [http, https, tcp]}
                  timeout: number
                  concurrency: integer
                  host: *host
                  port: *port
                  http_method: *method
                  http_path: string
                  http_req_body: string
                  https_verify_certificate: boolean
                  req_headers: *texts
                  healthy.interval: *positive
                  healthy.http_statuses: &statuses {type: list, fields: {"*": {type: integer, min: 200, max: 599}}}
                  healthy.successes: &activeCount {type: integer, min: 1, max: 254}
                  unhealthy.interval: *positive
                  unhealthy.http_statuses: *statuses
                  unhealthy.http_failures: *activeCount
                  unhealthy.tcp_failures: *activeCount
                  unhealthy.timeouts: *activeCount
              passive:
                type: object
                fields:
                  type: *checkType
                  healthy.http_statuses: *statuses
                  healthy.successes: &passiveCount {type: integer, min: 0, max: 254}
                  unhealthy.http_statuses: *statuses
                  unhealthy.http_failures: *passiveCount
                  unhealthy.tcp_failures: *passiveCount
                  unhealthy.timeouts: *passiveCount
          hash_on: {type: string, allowed: [vars, header, cookie, consumer, vars_combinations]}
          key: string
          scheme: {allowed: [grpc, grpcs, http, https, tcp, tls, udp, kafka, ws, wss]}
          discovery_type: string
          discovery_args: {type: object, fields: {namespace_id: string, group_name: string, cluster_ids: *texts}}
          pass_host: {type: string, allowed: [pass, node, rewrite]}
          upstream_host: *host
          service_name: *name
    compute:
      firstPlugin: names(plugins)
      serviceField: names(other(service_id, @value))
      serviceHandler: first(other(service_id, upstream_id), names(other(service_id, upstream)),
                            names(other(service_id, plugins)), other(service_id, script))
    rules:
      - when: (has uri and has uris) or (not has uri and not has uris)
        message: A route needs either uri or uris.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      - when: not (has upstream or has upstream_id or has service_id or has plugins or has script)
        message: A route needs upstream, upstream_id, service_id, plugins or script.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      # Any plugin may answer by itself or choose an upstream.
      - when: >
          not (has upstream or has upstream_id or has script or has firstPlugin or has plugin_config_id or status = 0)
          and ((has plugins and not has service_id) or (has serviceField and not has serviceHandler))
        message: The route has no upstream and no plugin, also not through a service.
        effect: APISIX answers 503 for the route, unless a global rule handles it.
      - &upstreamRule
        when: >
          has upstream and ((has upstream.nodes and has upstream.service_name and has upstream.discovery_type)
          or (not has upstream.nodes and not (has upstream.service_name and has upstream.discovery_type)))
        field: upstream
        message: An upstream needs either nodes, or service_name with discovery_type.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      - &tlsRule
        when: >
          (has upstream.tls.client_cert and (has upstream.tls.client_cert_id or not has upstream.tls.client_key))
          or (has upstream.tls.client_key and not has upstream.tls.client_cert)
        message: tls takes either client_cert with client_key, or client_cert_id.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      - when: has host and has hosts
        field: hosts
        message: A route takes either host or hosts.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      - when: has remote_addr and has remote_addrs
        field: remote_addrs
        message: A route takes either remote_addr or remote_addrs.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      - when: has script and (has plugins or has plugin_config_id)
        field: script
        message: A route with a script takes neither plugins nor plugin_config_id.
        effect: APISIX keeps the old value until it restarts, and then drops it.
    secrets: [plugins.*.client_secret, plugins.*.redis_password, upstream.tls.client_key]
  upstreams:
    path: upstreams/*
    title: Upstreams
    noun: Upstream
    format: json
    type: object
    effect: APISIX keeps the old value until it restarts, and then drops it.
    columns:
      Upstream: "@name"
      Name: name
      Type: type
      Nodes: first(nodes.host, names(nodes), service_name)
      Used By: users()
    closed: true
    fields: *upstreamFields
    rules:
      - when: >
          (has nodes and has service_name and has discovery_type)
          or (not has nodes and not (has service_name and has discovery_type))
        message: An upstream needs either nodes, or service_name with discovery_type.
        effect: APISIX keeps the old value until it restarts, and then drops it.
      - when: >
          (has tls.client_cert and (has tls.client_cert_id or not has tls.client_key))
          or (has tls.client_key and not has tls.client_cert)
        message: tls takes either client_cert with client_key, or client_cert_id.
        effect: APISIX keeps the old value until it restarts, and then drops it.
    secrets: tls.client_key
  services:
    path: services/*
    title: Services
    noun: Service
    format: json
    type: object
    effect: APISIX keeps the old value until it restarts, and then drops it.
    columns:
      Service: "@name"
      Name: name
      Upstream: upstream_id
      Plugins: names(plugins)
      Used By: users()
    closed: true
    fields:
      id: *id
      name: *name
      desc: *description
      labels: *labels
      create_time: integer
      update_time: integer
      script: string
      enable_websocket: boolean
      hosts: *hosts
      upstream_id: {type: [string, integer], refers: upstreams, effect: APISIX answers 502 for the route.}
      plugins: *plugins
      upstream: *upstream
    rules:
      - *upstreamRule
      - *tlsRule
    secrets: [plugins.*.client_secret, plugins.*.redis_password, upstream.tls.client_key]
  consumers:
    path: consumers/*
    title: Consumers
    noun: Consumer
    format: json
    type: object
    effect: APISIX keeps the old value until it restarts, and then drops it.
    columns:
      Consumer: "@name"
      Group: group_id
      Plugins: names(plugins)
    closed: true
    known: [id, username, desc, labels, create_time, update_time]
    fields:
      group_id: {type: [string, integer], refers: consumerGroups, effect: APISIX answers 503 for the consumer.}
      plugins: *plugins
    secrets: [plugins.key-auth.key, plugins.basic-auth.password, plugins.jwt-auth.secret, plugins.hmac-auth.secret_key,
              plugins.*.client_secret, plugins.*.redis_password]
  credentials:
    path: consumers/*/credentials/*
    format: json
    secrets: [plugins.key-auth.key, plugins.basic-auth.password, plugins.jwt-auth.secret, plugins.hmac-auth.secret_key]
  certificates:
    path: ssls/*
    title: Certificates
    noun: Certificate
    format: json
    type: object
    effect: APISIX keeps the old value until it restarts, and then drops it.
    columns:
      Certificate: "@name"
      Host: first(sni, snis)
      Expires: expiry(cert)
      Used By: users()
    secrets: [key, keys.*]
  protos:
    path: protos/*
    noun: Proto
    format: json
  pluginConfigs:
    path: plugin_configs/*
    noun: Plugin configuration
    format: json
    fields:
      plugins: *plugins
    secrets: [plugins.*.client_secret, plugins.*.redis_password]
  consumerGroups:
    path: consumer_groups/*
    noun: Consumer group
    format: json
    fields:
      plugins: *plugins
    secrets: [plugins.*.client_secret, plugins.*.redis_password]
  globalRules:
    path: global_rules/*
    format: json
    fields:
      plugins: *plugins
    secrets: [plugins.*.client_secret, plugins.*.redis_password]
  streamRoutes:
    path: stream_routes/*
    noun: Stream route
    format: json
    fields:
      upstream_id: {refers: upstreams}
      service_id: {refers: services}
      protocol.superior_id: {refers: streamRoutes}
      plugins: *plugins
      upstream: *upstream
    rules:
      - *upstreamRule
      - *tlsRule
    secrets: upstream.tls.client_key
