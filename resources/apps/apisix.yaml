# From the source of APISIX 3.18 (schema_def.lua, init.lua, admin/, plugins/). Not tried with the program.
version: 1
name: APISIX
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
    known: [id, name, desc, labels, create_time, update_time, methods, host, hosts, remote_addr, remote_addrs, timeout, vars,
            filter_func, script, script_id, plugins, enable_websocket]
    fields:
      uri: string
      uris: list
      priority: integer
      status: {type: integer, allowed: [0, 1]}
      upstream_id: {type: [string, integer], refers: upstreams, effect: APISIX answers 502 for the route.}
      service_id: {type: [string, integer], refers: services, effect: APISIX answers 404 for the route.}
      plugin_config_id: {type: [string, integer], refers: pluginConfigs, effect: APISIX answers 503 for the route.}
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      plugins.grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
      plugins.*.anonymous_consumer: {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
      plugins.multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
      upstream:
        type: object
        closed: true
        known: [id, name, desc, labels, create_time, update_time, nodes, retries, retry_timeout, timeout, keepalive_pool,
                type, checks, hash_on, key, scheme, discovery_type, discovery_args, pass_host, upstream_host, service_name]
        fields:
          tls.client_cert_id: {refers: certificates, effect: APISIX answers 502 for the routes of this upstream.}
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
      - when: has upstream and not has upstream.nodes and not (has upstream.service_name and has upstream.discovery_type)
        field: upstream
        message: An upstream needs nodes, or service_name with discovery_type.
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
    known: [id, name, desc, labels, create_time, update_time, nodes, retries, retry_timeout, timeout, keepalive_pool,
            type, checks, hash_on, key, scheme, discovery_type, discovery_args, pass_host, upstream_host, service_name]
    fields:
      tls.client_cert_id: {refers: certificates, effect: APISIX answers 502 for the routes of this upstream.}
    rules:
      - when: not has nodes and not (has service_name and has discovery_type)
        message: An upstream needs nodes, or service_name with discovery_type.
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
    known: [id, name, desc, labels, create_time, update_time, plugins, script, enable_websocket, hosts]
    fields:
      upstream_id: {type: [string, integer], refers: upstreams, effect: APISIX answers 502 for the route.}
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      plugins.grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
      plugins.*.anonymous_consumer: {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
      plugins.multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
      upstream:
        type: object
        closed: true
        known: [id, name, desc, labels, create_time, update_time, nodes, retries, retry_timeout, timeout, keepalive_pool,
                type, checks, hash_on, key, scheme, discovery_type, discovery_args, pass_host, upstream_host, service_name]
        fields:
          tls.client_cert_id: {refers: certificates, effect: APISIX answers 502 for the routes of this upstream.}
    rules:
      - when: has upstream and not has upstream.nodes and not (has upstream.service_name and has upstream.discovery_type)
        field: upstream
        message: An upstream needs nodes, or service_name with discovery_type.
        effect: APISIX keeps the old value until it restarts, and then drops it.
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
    known: [id, username, desc, labels, create_time, update_time, plugins]
    fields:
      group_id: {type: [string, integer], refers: consumerGroups, effect: APISIX answers 503 for the consumer.}
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      plugins.grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
      plugins.*.anonymous_consumer: {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
      plugins.multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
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
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      plugins.grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
      plugins.*.anonymous_consumer: {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
      plugins.multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
    secrets: [plugins.*.client_secret, plugins.*.redis_password]
  consumerGroups:
    path: consumer_groups/*
    noun: Consumer group
    format: json
    fields:
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      plugins.grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
      plugins.*.anonymous_consumer: {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
      plugins.multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
    secrets: [plugins.*.client_secret, plugins.*.redis_password]
  globalRules:
    path: global_rules/*
    format: json
    fields:
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      plugins.grpc-transcode.proto_id: {refers: protos, effect: APISIX does not transcode the requests.}
      plugins.*.anonymous_consumer: {refers: consumers, effect: APISIX answers 401 to requests without credentials.}
      plugins.multi-auth.auth_plugins.*.*.anonymous_consumer: {refers: consumers}
    secrets: [plugins.*.client_secret, plugins.*.redis_password]
  streamRoutes:
    path: stream_routes/*
    noun: Stream route
    format: json
    fields:
      upstream_id: {refers: upstreams}
      service_id: {refers: services}
      protocol.superior_id: {refers: streamRoutes}
      plugins.traffic-split.rules.*.weighted_upstreams.*:
        fields:
          upstream_id: {refers: upstreams, effect: APISIX fails the requests that this rule of traffic-split matches.}
          upstream.tls.client_cert_id: {refers: certificates}
      upstream:
        type: object
        closed: true
        known: [id, name, desc, labels, create_time, update_time, nodes, retries, retry_timeout, timeout, keepalive_pool,
                type, checks, hash_on, key, scheme, discovery_type, discovery_args, pass_host, upstream_host, service_name]
        fields:
          tls.client_cert_id: {refers: certificates, effect: APISIX answers 502 for the routes of this upstream.}
    rules:
      - when: has upstream and not has upstream.nodes and not (has upstream.service_name and has upstream.discovery_type)
        field: upstream
        message: An upstream needs nodes, or service_name with discovery_type.
        effect: APISIX keeps the old value until it restarts, and then drops it.
    secrets: upstream.tls.client_key
