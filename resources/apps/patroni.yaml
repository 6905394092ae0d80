# Seen with Patroni 3.0; the newer settings are from the source of 4.1.
version: 1
name: Patroni
recognize:
  - keys: [initialize, config, members/*]
  - keys: [initialize, config]
    where: '@value matches "^\d{15,}$"'
  - keys: [initialize, members/*]
    where: '@value matches "^\d{15,}$"'
  - keys: [config, members/*]
    where: has loop_wait or has retry_timeout or has postgresql
folder:
  count:
    members: members
    leaders: leader
    successors:
      of: members
      where: >
        not isLeader = true and state matches "^(running|streaming)$" and not spareLag < 0
        and not tags.nofailover matches "(?i)^(true|on|yes|1)$" and not tags.failover_priority < 1
        and not (timelinesBehind > 0 and checksTimeline matches "(?i)^(true|on|yes|1)$")
  compute:
    pause: other(config, pause)
    synchronousMode: other(config, synchronous_mode)
    synchronousStandby: other(sync, sync_standby)
  rules:
    - when: members = 0
      message: The cluster has no members.
      effect: Patroni is stopped on every node, or cannot reach etcd.
    - when: members > 0 and leaders = 0
      message: The cluster has no leader.
      effect: No member may be the primary until one is elected.
    - when: >
        members > 0 and (successors = 0
        or (synchronousMode matches "(?i)^(true|on|yes|1|quorum)$" and not synchronousStandby matches "."))
      message: No replica could take over.
      effect: There is no automatic failover if the primary fails.
    - when: pause matches "(?i)^(true|on|yes|1)$"
      message: The cluster is paused.
      effect: There is no automatic failover until patronictl resume.
objects:
  members:
    path: members/*
    title: Members
    noun: Member
    format: json
    columns:
      Member: "@name"
      Role: role
      Leader: same(@name, other(leader, @value))
      State: first(replication_state, state)
      Timeline: timeline
      Lag (Bytes): lag
      Pending Restart: pending_restart
      TTL: "@ttl"
    compute:
      # A member may report a newer position than the leader has, which is no negative lag.
      lag: max(0, difference(other(status, optime), xlog_location))
      spareLag: difference(first(other(config, maximum_lag_on_failover), 1048576), lag)
      isLeader: same(@name, other(leader, @value))
      timelinesBehind: difference(other(leader, timeline), timeline)
      checksTimeline: other(config, check_timeline)
    rules:
      - when: spareLag < 0 and not isLeader = true and not tags.nofailover matches "(?i)^(true|on|yes|1)$"
        field: xlog_location
        message: The replica lags by more than maximum_lag_on_failover.
        effect: It cannot take over.
      - when: timelinesBehind > 0
        field: timeline
        message: The replica is on an older timeline than the leader.
        effect: If it stays there, it needs pg_rewind or patronictl reinit.
  leader:
    path: leader
    format: text
    role: leader
    refers: {to: members, missing: on-write}
    on-change: This is the leader key. Changing it can cause a failover, and stops the primary at once.
    on-delete: This is the leader key. Deleting it can cause a failover.
  initialize:
    path: initialize
    format: text
    on-change: This is PostgreSQL's system ID. Another number stops every member and its database.
    on-delete: This is PostgreSQL's system ID. Without a leader, a member may create an empty cluster.
  config:
    path: config
    format: json
    type: object
    effect: Patroni does not apply this change.
    unknown-effect: Patroni treats the setting as absent.
    on-delete: Patroni then writes its configuration anew, from what the leader has.
    known: [maximum_lag_on_failover, maximum_lag_on_syncnode, max_timelines_history, primary_start_timeout,
            primary_stop_timeout, master_start_timeout, master_stop_timeout, synchronous_mode, synchronous_mode_strict,
            synchronous_node_count, failsafe_mode, check_timeline, member_slots_ttl, standby_cluster, slots, ignore_slots,
            pause, postgresql.use_pg_rewind, postgresql.use_slots, postgresql.recovery_conf, postgresql.parameters,
            postgresql.pg_hba, postgresql.pg_ident]
    fields:
      ttl:
        pattern: '^\s*-?\d+(\.\d+)?\s*$'
        message: The value must be a number of seconds, without a unit.
      loop_wait:
        pattern: '^\s*-?\d+(\.\d+)?\s*$'
        message: The value must be a number of seconds, without a unit.
      retry_timeout:
        pattern: '^\s*-?\d+(\.\d+)?\s*$'
        message: The value must be a number of seconds, without a unit.
    compute:
      spareTime: difference(first(ttl, 30), sum(first(loop_wait, 10), first(retry_timeout, 10), first(retry_timeout, 10)))
      appFolder: "@root"
    rules:
      - when: not appFolder matches "^/"
        message: Patroni only reads keys that begin with a slash.
        effect: It never sees this cluster.
      - when: spareTime < 0
        field: ttl
        message: ttl must be at least loop_wait + 2 × retry_timeout.
        effect: Before Patroni 3.2, the primary can keep losing its leadership. Later versions use other values.
      - when: spareTime >= 0 and (ttl < 20 or loop_wait < 1 or retry_timeout < 3)
        message: The minimums are 20 for ttl, 1 for loop_wait and 3 for retry_timeout.
        effect: Before Patroni 3.2, the primary can keep losing its leadership. Later versions use other values.
      - when: has bootstrap
        field: bootstrap
        message: Patroni ignores bootstrap in this key.
        effect: Move the settings below bootstrap.dcs to the top of this value.
      - when: has scope or has namespace or has name or has restapi or has ctl or has etcd or has etcd3 or has watchdog or has tags
        message: Patroni ignores scope, namespace, name, restapi, ctl, etcd, etcd3, watchdog and tags in this key.
        effect: Set them in each member's configuration file.
      - when: >
          has postgresql.listen or has postgresql.connect_address or has postgresql.proxy_address or has postgresql.data_dir
          or has postgresql.config_dir or has postgresql.pgpass or has postgresql.authentication
        field: postgresql
        message: >-
          Patroni ignores listen, connect_address, proxy_address, data_dir, config_dir, pgpass and authentication below
          postgresql in this key.
        effect: Set them in each member's configuration file.
    secrets: [postgresql.parameters.archive_command, postgresql.recovery_conf.restore_command]
  status:
    path: status
  # These keys keep the names of members that are stopped, so only a new name has to exist.
  sync:
    path: sync
    fields:
      leader: {refers: {to: members, missing: on-write}}
      sync_standby: {refers: {to: members, missing: on-write, extract: '([^,*]+)'}}
  failover:
    path: failover
    on-change: This key schedules a switchover.
    fields:
      leader: {refers: {to: members, missing: on-write}}
      member: {refers: {to: members, missing: on-write}}
  failsafe:
    path: failsafe
    refers: {to: members, missing: on-write, by: name}
