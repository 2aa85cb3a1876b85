# Stories for `promtool test rules`: what rings when, and what does not.
rule_files:
  - ../../../../docs/grafana/vertx-raft-alerts.yml
evaluation_interval: 15s
tests:
  - name: a healthy group fires nothing
    interval: 1m
    input_series:
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n1", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n1"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n2", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n2"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n2"}', values: '3x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n2"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n3", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n3"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n3"}', values: '3x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n3"}', values: '7x20'}
      - {series: 'raft_voters_up{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n1"}', values: '1+0x20'}
      - {series: 'raft_voters_target{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n2"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - {eval_time: 15m, alertname: RaftNoLeader}
      - {eval_time: 15m, alertname: RaftNoFailureLeft}
      - {eval_time: 15m, alertname: RaftMemberMissing}
      - {eval_time: 15m, alertname: RaftLeaderUnsteady}
      - {eval_time: 15m, alertname: RaftGroupAbsent}
      - {eval_time: 15m, alertname: RaftMetricsAbsent}
      - {eval_time: 15m, alertname: RaftQuorumNotInSync}

  - name: an election of two seconds rings nothing, half a minute without a leader does
    interval: 1s
    input_series:
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n1"}', values: '1x9 0x1 1x20 0x60'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n2"}', values: '1x9 0x1 1x20 0x60'}
    alert_rule_test:
      - {eval_time: 30s, alertname: RaftNoLeader}
      - eval_time: 60s
        alertname: RaftNoLeader
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: critical}
            exp_annotations:
              summary: "orders has no leader: writes are unavailable"
              description: "No member of shop/orders knows a leader. The console's banner shows the cause."

  - name: three voters and two learners, with one voter down
    interval: 1m
    input_series:
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n1", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n1"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n1"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n2", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n2"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n2"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n2"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="r1", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="r1"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="r1"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="r1"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="r2", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="r2"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="r2"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="r2"}', values: '7x20'}
      - {series: 'raft_voters_up{cluster="shop", group="orders", node="n1"}', values: '2x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n1"}', values: '0+0x20'}
      - {series: 'raft_voters_target{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n2"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftMemberMissing
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: warning}
            exp_annotations:
              summary: "A member of orders is missing"
              description: "Metrics come from 4 members only. One is down, or Prometheus cannot reach it."
      - eval_time: 15m
        alertname: RaftNoFailureLeft
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: critical}
            exp_annotations:
              summary: "One more failure loses the quorum of orders"
              description: "Only 2 voters count, the minimum for a quorum. Restore the missing voters."

  - name: two learners that are down do not threaten the quorum
    interval: 1m
    input_series:
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n1", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n1"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n1"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n2", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n2"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n2"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n2"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n3", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n3"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n3"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n3"}', values: '7x20'}
      - {series: 'raft_voters_up{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n1"}', values: '1+0x20'}
      - {series: 'raft_voters_target{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n2"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftMemberMissing
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: warning}
            exp_annotations:
              summary: "A member of orders is missing"
              description: "Metrics come from 3 members only. One is down, or Prometheus cannot reach it."
      - {eval_time: 15m, alertname: RaftNoFailureLeft}

  - name: waiting and removed nodes neither hide a missing member nor count as elections
    interval: 1m
    input_series:
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n1", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n1"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n2", state="RUNNING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n2"}', values: '1x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n2"}', values: '3x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n2"}', values: '7x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n4", state="WAITING"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n4"}', values: '0x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n4"}', values: '3x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n4"}', values: '0x20'}
      - {series: 'raft_node_state{cluster="shop", group="orders", node="n5", state="REMOVED"}', values: '1x20'}
      - {series: 'raft_leader_known{cluster="shop", group="orders", node="n5"}', values: '0x20'}
      - {series: 'raft_members{cluster="shop", group="orders", node="n5"}', values: '5x20'}
      - {series: 'raft_term{cluster="shop", group="orders", node="n5"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftMemberMissing
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: warning}
            exp_annotations:
              summary: "A member of orders is missing"
              description: "Metrics come from 2 members only. One is down, or Prometheus cannot reach it."
      - {eval_time: 15m, alertname: RaftLeaderUnsteady}

  - name: a single voter never had a failure to spare
    interval: 1m
    input_series:
      - {series: 'raft_voters_up{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n1"}', values: '0+0x20'}
      - {series: 'raft_voters_target{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n2"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - {eval_time: 15m, alertname: RaftNoFailureLeft}

  - name: a leader whose followers have full disks
    interval: 1m
    input_series:
      - {series: 'raft_voters_up{cluster="shop", group="orders", node="n1"}', values: '1x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n1"}', values: '-1+0x20'}
      - {series: 'raft_voters_target{cluster="shop", group="orders", node="n1"}', values: '3x20'}
      - {series: 'raft_fault_tolerance{cluster="shop", group="orders", node="n2"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - {eval_time: 15m, alertname: RaftNoFailureLeft}
      - eval_time: 15m
        alertname: RaftQuorumNotInSync
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: critical}
            exp_annotations:
              summary: "orders has a leader, but no quorum that is in sync"
              description: "Too many voters are down, far behind or unable to store entries. 'raftctl status' names them."

  - name: all members disappear
    interval: 1m
    input_series:
      - {series: 'raft_term{cluster="shop", group="orders", node="n1"}', values: '7x5 stale'}
    alert_rule_test:
      - {eval_time: 5m, alertname: RaftGroupAbsent}
      - eval_time: 8m
        alertname: RaftGroupAbsent
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: critical}
            exp_annotations:
              summary: "No member of orders reports metrics"
              description: "All members are down, or Prometheus cannot reach them."
      - eval_time: 75m
        alertname: RaftMetricsAbsent
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "No Raft group has reported metrics for an hour"
              description: "All members are down, or Prometheus does not scrape them."

  - name: frequent elections fire, and a member that catches up on its term does not
    interval: 1m
    input_series:
      - {series: 'raft_term{cluster="shop", group="orders", node="n1"}', values: '1x6 2+1x7 9x5'}
      - {series: 'raft_term{cluster="shop", group="stock", node="n1"}', values: '0x7 3 40x10'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftLeaderUnsteady
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: warning}
            exp_annotations:
              summary: "orders had at least 8 elections within ten minutes"
              description: "Writes stall during each election. Check for process pauses, slow disks and packet loss."

  - name: a resource raises one alert, by its level
    interval: 1m
    input_series:
      - {series: 'raft_resource_used_ratio{cluster="shop", group="orders", node="n1", resource="heap"}', values: '0.85x20'}
      - {series: 'raft_resource_used_ratio{cluster="shop", group="orders", node="n2", resource="disk"}', values: '0.95x20'}
      - {series: 'raft_resource_used_ratio{cluster="shop", group="orders", node="n3", resource="disk"}', values: '0.79x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftResourceHigh
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, node: n1, resource: heap, severity: warning}
            exp_annotations:
              summary: "n1 uses 85% of its heap"
              description: "Raise the limit or reduce the usage before it runs out."
      - eval_time: 15m
        alertname: RaftResourceCritical
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, node: n2, resource: disk, severity: critical}
            exp_annotations:
              summary: "n2 uses 95% of its disk"
              description: "Raise the limit or reduce the usage before it runs out."

  - name: repeated pauses raise the alert, one long GC pause does not
    interval: 10s
    input_series:
      - {series: 'raft_paused_seconds{cluster="shop", group="orders", node="n1"}', values: '0x5 4x20'}
      - {series: 'raft_paused_seconds{cluster="shop", group="orders", node="n2"}', values: '0x5 4x2 0x20'}
    alert_rule_test:
      - eval_time: 3m
        alertname: RaftMemberPaused
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, node: n1, severity: warning}
            exp_annotations:
              summary: "n1 was paused for 4s of the last 20 s"
              description: "Check for GC pauses, CPU starvation or a suspended machine. A paused leader is replaced."

  - name: a member that is given what it lost rings nothing, one that waits does
    interval: 1m
    input_series:
      - {series: 'raft_node_damaged{cluster="shop", group="orders", node="n1"}', values: '1x3 0x30'}
      - {series: 'raft_node_damaged{cluster="shop", group="orders", node="n2"}', values: '1x30'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftMemberDamaged
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, node: n2, severity: warning}
            exp_annotations:
              summary: "n2 has lost log entries"
              description: "It does not vote or count for the quorum until a leader restores them. orders tolerates one failure fewer."

  - name: writes that take long for minutes ring, and name the member
    interval: 10s
    input_series:
      - {series: 'raft_stage_latency_seconds{cluster="shop", group="orders", node="n1", stage="NODE", quantile="0.5"}', values: '0.4x60'}
    alert_rule_test:
      - eval_time: 5m
        alertname: RaftWritesSlow
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, node: n1, stage: NODE, quantile: "0.5", severity: warning}
            exp_annotations:
              summary: "The p50 write latency through n1 is 400ms"
              description: "The console's write latency section shows the slow stage."

  - name: divergence is critical at once, and fires no second alert
    interval: 5s
    input_series:
      - {series: 'raft_alarm{cluster="shop", group="orders", node="n3", code="STATE_DIVERGED"}', values: '0x3 1x60'}
    alert_rule_test:
      - {eval_time: 15s, alertname: RaftStateDiverged}
      - eval_time: 30s
        alertname: RaftStateDiverged
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, node: n3, code: STATE_DIVERGED, severity: critical}
            exp_annotations:
              summary: "The state of n3 differs from that of other members of orders"
              description: "Run 'raftctl replicas check', fix the cause, then run 'raftctl replicas repair' against the member."
      - {eval_time: 4m, alertname: RaftAlarm}

  - name: a rolling upgrade fires only if it takes more than an hour
    interval: 1m
    input_series:
      - {series: 'raft_application_version_supported{cluster="shop", group="orders", node="n1"}', values: '2x90'}
      - {series: 'raft_application_version_supported{cluster="shop", group="orders", node="n2"}', values: '1x70 2x20'}
      - {series: 'raft_application_version_effective{cluster="shop", group="orders", node="n1"}', values: '1x70 2x20'}
    alert_rule_test:
      - {eval_time: 30m, alertname: RaftUpgradeIncomplete}
      - eval_time: 65m
        alertname: RaftUpgradeIncomplete
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, severity: warning}
            exp_annotations:
              summary: "orders has not reached application version 2 for an hour"
              description: "A member is older or down, so commands that need this version are rejected. 'raftctl status' shows which."
      - {eval_time: 80m, alertname: RaftUpgradeIncomplete}

  - name: a host whose groups are all quiescent fires nothing
    interval: 1m
    input_series:
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="QUIESCENT"}', values: '5000x90'}
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="FAILED"}', values: '0x90'}
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="NO_LEADER"}', values: '0x90'}
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="DEGRADED"}', values: '0x90'}
      - {series: 'raft_host_replicas_max{cluster="shop", node="n1"}', values: '10000x90'}
      - {series: 'raft_host_leaders{cluster="shop", node="n1"}', values: '1700x90'}
      - {series: 'raft_host_nodes{cluster="shop", node="n1"}', values: '3x90'}
      - {series: 'raft_host_peer_up{cluster="shop", node="n1", peer="n2"}', values: '1x90'}
      - {series: 'raft_host_overloads_total{cluster="shop", node="n1"}', values: '7x90'}
    alert_rule_test:
      - {eval_time: 80m, alertname: RaftMetricsAbsent}
      - {eval_time: 80m, alertname: RaftHostsAbsent}
      - {eval_time: 80m, alertname: RaftHostGroupsNoLeader}
      - {eval_time: 80m, alertname: RaftHostReplicasFailed}
      - {eval_time: 80m, alertname: RaftHostNodeDown}
      - {eval_time: 80m, alertname: RaftHostGroupsDegraded}
      - {eval_time: 80m, alertname: RaftHostAlmostFull}
      - {eval_time: 80m, alertname: RaftHostOverloaded}

  - name: a dead node with 5000 replicas fires one alert
    interval: 1m
    input_series:
      - {series: 'raft_host_peer_up{cluster="shop", node="n1", peer="n3"}', values: '1 0x20'}
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="DEGRADED"}', values: '0 5000x20'}
      - {series: 'raft_host_alarms{cluster="shop", node="n1", code="PEER_UNREACHABLE"}', values: '0 1x20'}
      - {series: 'raft_host_peer_up{cluster="shop", node="n2", peer="n3"}', values: '1 0x20'}
      - {series: 'raft_host_replicas{cluster="shop", node="n2", state="DEGRADED"}', values: '0 5000x20'}
      - {series: 'raft_host_alarms{cluster="shop", node="n2", code="PEER_UNREACHABLE"}', values: '0 1x20'}
    alert_rule_test:
      - {eval_time: 15m, alertname: RaftHostGroupsDegraded}
      - {eval_time: 15m, alertname: RaftHostAlarm}
      - eval_time: 15m
        alertname: RaftHostNodeDown
        exp_alerts:
          - exp_labels: {cluster: shop, peer: n3, severity: warning}
            exp_annotations:
              summary: "n3 does not answer 2 nodes of shop"
              description: "It is down, partitioned or stalled. Its groups tolerate one failure fewer."

  - name: each problem of a host fires its alert
    interval: 1m
    input_series:
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="FAILED"}', values: '2x20'}
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="NO_LEADER"}', values: '3x20'}
      - {series: 'raft_host_replicas{cluster="shop", node="n1", state="DEGRADED"}', values: '90x20'}
      - {series: 'raft_host_replicas_max{cluster="shop", node="n1"}', values: '100x20'}
      - {series: 'raft_host_peer_up{cluster="shop", node="n1", peer="n2"}', values: '1x20'}
      - {series: 'raft_host_failed{cluster="shop", node="n1"}', values: '1x20'}
      - {series: 'raft_host_status_age_seconds{cluster="shop", node="n1"}', values: '45x20'}
      - {series: 'raft_host_storage_shortage{cluster="shop", node="n1"}', values: '1x20'}
      - {series: 'raft_host_resource_used_ratio{cluster="shop", node="n1", resource="disk"}', values: '0.85x20'}
      - {series: 'raft_host_overloads_total{cluster="shop", node="n1"}', values: '0+10x20'}
      - {series: 'raft_host_alarms{cluster="shop", node="n1", code="TLS_OPTIONAL"}', values: '1x20'}
      - {series: 'raft_host_alarms{cluster="shop", node="n1", code="NO_LEADER"}', values: '1x20'}
      - {series: 'raft_host_alarms{cluster="shop", node="n1", code="DISK_FULL"}', values: '1x20'}
      - {series: 'raft_host_nodes{cluster="shop", node="n1"}', values: '3x2'}
    alert_rule_test:
      - {eval_time: 20s, alertname: RaftHostGroupsNoLeader}
      - eval_time: 15m
        alertname: RaftHostGroupsNoLeader
        exp_alerts:
          - exp_labels: {cluster: shop, severity: critical}
            exp_annotations:
              summary: "At least 3 groups of shop have a replica without a leader"
              description: "'raftctl groups --state no-leader' lists the groups whose writes are unavailable."
      - eval_time: 15m
        alertname: RaftHostGroupsDegraded
        exp_alerts:
          - exp_labels: {cluster: shop, severity: warning}
            exp_annotations:
              summary: "At least 90 groups of shop are degraded"
              description: "All nodes are up, but replicas are stopped or do not respond. 'raftctl groups' lists them."
      - eval_time: 15m
        alertname: RaftHostReplicasFailed
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, severity: critical}
            exp_annotations:
              summary: "2 replicas on n1 have failed"
              description: "'raftctl groups --state failed' shows the causes. Fix them, then run 'raftctl groups start'."
      - eval_time: 15m
        alertname: RaftHostAlmostFull
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, severity: warning}
            exp_annotations:
              summary: "n1 hosts 95% of groupsMax"
              description: "Raise groupsMax, or add nodes and run 'raftctl nodes rebalance'."
      - eval_time: 15m
        alertname: RaftHostFailed
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, severity: critical}
            exp_annotations:
              summary: "The host n1 has failed"
              description: "All its replicas are down. Find the cause in its log, then restart it."
      - eval_time: 15m
        alertname: RaftHostStuck
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, severity: critical}
            exp_annotations:
              summary: "The host n1 has not updated its status for 45s"
              description: "Its process is running, but its event loop is blocked. Take a thread dump before restarting it."
      - eval_time: 15m
        alertname: RaftHostDiskShort
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, severity: critical}
            exp_annotations:
              summary: "The disk of n1 is low on space"
              description: "Its replicas reject entries until disk space is freed."
      - eval_time: 15m
        alertname: RaftHostResourceHigh
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, resource: disk, severity: warning}
            exp_annotations:
              summary: "n1 uses 85% of its disk"
              description: "Raise the limit or reduce the usage before it runs out."
      - eval_time: 15m
        alertname: RaftHostOverloaded
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, severity: warning}
            exp_annotations:
              summary: "n1 rejects commands for lack of memory"
              description: "Raise memoryBytesMax, or reduce the commands in flight."
      - eval_time: 15m
        alertname: RaftHostAlarm
        exp_alerts:
          - exp_labels: {cluster: shop, node: n1, code: TLS_OPTIONAL, severity: warning}
            exp_annotations:
              summary: "n1 reports TLS_OPTIONAL"
              description: "'raftctl nodes' and the host's log have the full message."
      - eval_time: 15m
        alertname: RaftHostsAbsent
        exp_alerts:
          - exp_labels: {cluster: shop, severity: critical}
            exp_annotations:
              summary: "No host of shop reports metrics"
              description: "All hosts are down, or Prometheus cannot reach them."

  - name: a warning and a quorum that is not in sync fire on hosts too
    interval: 1m
    input_series:
      - {series: 'raft_warning{cluster="shop", group="g", node="n1"}', values: '0x20'}
      - {series: 'raft_host_warning{cluster="shop", node="n2"}', values: '1x20'}
      - {series: 'raft_host_fault_tolerance{cluster="shop", node="n1"}', values: '1x20'}
      - {series: 'raft_host_fault_tolerance{cluster="shop", node="n2"}', values: '-1x20'}
    alert_rule_test:
      - eval_time: 15m
        alertname: RaftWarning
        exp_alerts:
          - exp_labels: {cluster: shop, node: n2, severity: warning}
            exp_annotations:
              summary: "n2 warns about its credentials, certificates or ports"
              description: "'raftctl status' shows the warning."
      - eval_time: 15m
        alertname: RaftHostQuorumNotInSync
        exp_alerts:
          - exp_labels: {cluster: shop, severity: critical}
            exp_annotations:
              summary: "A group of shop has a leader, but no quorum that is in sync"
              description: "Too many voters are down, far behind or unable to store entries. 'raftctl status' names them."

  - name: groups without a replica fire although all nodes are up
    interval: 1m
    input_series:
      - {series: 'raft_host_groups_missing{cluster="shop", node="n1"}', values: '0x5 2x15'}
      - {series: 'raft_host_groups_missing{cluster="shop", node="n2"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: RaftHostGroupsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: RaftHostGroupsMissing
        exp_alerts:
          - exp_labels: {cluster: shop, severity: critical}
            exp_annotations:
              summary: "No node reports a replica of 2 groups of shop"
              description: "They cannot be read or written. 'raftctl status' shows the remedy."

  - name: a frequent job moves to a new node, and later stops there
    interval: 1m
    input_series:
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="a"}', values: '60+60x19 stale'}
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="b"}', values: '_x19 NaN 1260+60x10 1860x30'}
      - {series: 'raft_coordination_job_duration_seconds{cluster_name="shop", job_name="report", instance="b"}', values: '_x19 NaN 2x41'}
    alert_rule_test:
      - {eval_time: 20m, alertname: RaftJobStopped}
      - {eval_time: 30m, alertname: RaftJobStopped}
      - {eval_time: 45m, alertname: RaftJobStopped}
      - eval_time: 50m
        alertname: RaftJobStopped
        exp_alerts: &job_stopped
          - exp_labels: {cluster_name: shop, job_name: report, severity: warning}
            exp_annotations:
              summary: "Job report of shop is due, but has not succeeded"
              description: "Its runs fail, hang or are skipped, a wrong clock has claimed a future time, or no node has the job. See 'raftctl coordination runs'."

  - name: a partitioned node with old figures does not speak for a running job
    interval: 1m
    input_series:
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="a"}', values: '60x60'}
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="b"}', values: '60+60x60'}
    alert_rule_test:
      - {eval_time: 55m, alertname: RaftJobStopped}

  - name: a daily job of half an hour succeeds once, fails the next day, and its node restarts
    interval: 5m
    input_series:
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="a"}', values: '3600x17 90000x307 NaN 90000x10'}
      - {series: 'raft_coordination_job_duration_seconds{cluster_name="shop", job_name="report", instance="a"}', values: '1800x325 NaN 1800x10'}
    alert_rule_test:
      - {eval_time: 85m, alertname: RaftJobStopped}
      - {eval_time: 12h, alertname: RaftJobStopped}
      - {eval_time: 26h, alertname: RaftJobStopped}
      - eval_time: 26h30m
        alertname: RaftJobStopped
        exp_alerts: *job_stopped
      - eval_time: 27h12m
        alertname: RaftJobStopped
        exp_alerts: *job_stopped
      - eval_time: 27h30m
        alertname: RaftJobStopped
        exp_alerts: *job_stopped

  - name: no node has a daily job any more
    interval: 5m
    input_series:
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="a"}', values: '86400x12 stale'}
    alert_rule_test:
      - {eval_time: 23h, alertname: RaftJobStopped}
      - eval_time: 24h20m
        alertname: RaftJobStopped
        exp_alerts: *job_stopped

  - name: a deployment changes a monthly job to a frequent one, which never succeeds
    interval: 1m
    input_series:
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="a"}', values: '2592000x9 stale'}
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="b"}', values: '_x10 660x40'}
    alert_rule_test:
      - {eval_time: 20m, alertname: RaftJobStopped}
      - eval_time: 30m
        alertname: RaftJobStopped
        exp_alerts: *job_stopped

  - name: a job without records fires nothing
    interval: 1m
    input_series:
      - {series: 'raft_coordination_job_due_timestamp_seconds{cluster_name="shop", job_name="report", instance="a"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
    alert_rule_test:
      - {eval_time: 20m, alertname: RaftJobStopped}

  - name: a data member stays away from a group with a witness
    interval: 1m
    input_series:
      - {series: 'raft_state_copies{cluster="shop", group="orders", node="n1"}', values: '2x4 1x20'}
      - {series: 'raft_witness{cluster="shop", group="orders", node="n1"}', values: '0x25'}
      - {series: 'raft_witness{cluster="shop", group="orders", node="n3"}', values: '1x25'}
      - {series: 'raft_witness_retained_bytes{cluster="shop", group="orders", node="n3"}', values: '0x4 0+50x20'}
      - {series: 'raft_witness_retained_max_bytes{cluster="shop", group="orders", node="n3"}', values: '1000x25'}
      - {series: 'raft_state_copies{cluster="shop", group="alone", node="n1"}', values: '1x25'}
      - {series: 'raft_witness{cluster="shop", group="alone", node="n1"}', values: '0x25'}
    alert_rule_test:
      - {eval_time: 9m, alertname: RaftSingleCopy}
      - eval_time: 11m
        alertname: RaftSingleCopy
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, group: orders}
            exp_annotations:
              summary: "Only one member of orders has a current copy of the state"
              description: "A witness has only the log. Start or replace the other data member, and take a backup."
      - {eval_time: 14m, alertname: RaftWitnessLogHigh}
      - eval_time: 17m
        alertname: RaftWitnessLogHigh
        exp_alerts:
          - exp_labels: {severity: critical, cluster: shop, group: orders, node: n3}
            exp_annotations:
              summary: "The witness n3 retains 60% of its log limit"
              description: "A data member of orders is behind. Start or replace it: at the limit, writes fail."

  - name: failed tasks fire one alert for each tag, and waiting ones none
    interval: 1m
    input_series:
      - {series: 'raft_tasks{cluster="shop", group="orders", node="n1", tag="mail", state="FAILED"}', values: '0x5 2x15'}
      - {series: 'raft_tasks{cluster="shop", group="orders", node="n2", tag="mail", state="FAILED"}', values: '0x5 2x15'}
      - {series: 'raft_tasks{cluster="shop", group="orders", node="n1", tag="bill", state="WAITING"}', values: '9x20'}
      - {series: 'raft_host_tasks{cluster="farm", node="n1", tag="sync", state="FAILED"}', values: '0x5 1x15'}
    alert_rule_test:
      - {eval_time: 4m, alertname: RaftTasksFailed}
      - eval_time: 15m
        alertname: RaftTasksFailed
        exp_alerts:
          - exp_labels: {cluster: shop, group: orders, tag: mail, severity: warning}
            exp_annotations:
              summary: "Tasks 'mail' of orders have failed, and are not retried"
              description: "Fix the cause. Then use the console, 'raftctl rows retry-tasks' or 'raftctl rows remove-tasks'."
          - exp_labels: {cluster: farm, tag: sync, severity: warning}
            exp_annotations:
              summary: "Tasks 'sync' of farm have failed, and are not retried"
              description: "Fix the cause. Then use the console, 'raftctl rows retry-tasks' or 'raftctl rows remove-tasks'."
