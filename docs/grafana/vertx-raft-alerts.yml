# Alert rules for Prometheus: name this file under rule_files. Reference: docs/guide/monitoring.md
groups:
  - name: vertx-raft
    rules:
      - alert: RaftNoLeader
        expr: max by (cluster, group) (raft_leader_known) == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.group }} has no leader: writes are unavailable"
          description: "No member of {{ $labels.cluster }}/{{ $labels.group }} knows a leader. The console's banner shows the cause."
      - alert: RaftMemberFailed
        expr: raft_node_failed == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.group }} has failed"
          description: "Its storage or state machine has failed. Find the cause in its log, then restart it."
      - alert: RaftStateDiverged
        expr: raft_alarm{code="STATE_DIVERGED"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The state of {{ $labels.node }} differs from that of other members of {{ $labels.group }}"
          description: "Run 'raftctl replicas check', fix the cause, then run 'raftctl replicas repair' against the member."
      - alert: RaftSecondGroup
        expr: raft_alarm{code=~"SECOND_GROUP|SPLIT_BRAIN"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} reports a second group named {{ $labels.group }}"
          description: "The two groups have different data. Its log names the remedy."
      - alert: RaftGroupAbsent
        expr: max by (cluster, group) (max_over_time(raft_term[1h])) unless max by (cluster, group) (raft_term)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No member of {{ $labels.group }} reports metrics"
          description: "All members are down, or Prometheus cannot reach them."
      - alert: RaftMetricsAbsent
        expr: absent_over_time(raft_term[1h]) and absent_over_time(raft_host_leaders[1h])
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No Raft group has reported metrics for an hour"
          description: "All members are down, or Prometheus does not scrape them."
      - alert: RaftQuorumNotInSync
        expr: min by (cluster, group) (raft_fault_tolerance < 0)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.group }} has a leader, but no quorum that is in sync"
          description: "Too many voters are down, far behind or unable to store entries. 'raftctl status' names them."
      - alert: RaftNoFailureLeft
        expr: max by (cluster, group) (raft_voters_up and raft_fault_tolerance == 0 and raft_voters_target > 2)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "One more failure loses the quorum of {{ $labels.group }}"
          description: "Only {{ $value }} voters count, the minimum for a quorum. Restore the missing voters."
      - alert: RaftMemberMissing
        expr: |
          count by (cluster, group) (raft_node_state{state=~"RUNNING|FAILED"} == 1)
            < max by (cluster, group) (raft_members and raft_leader_known == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A member of {{ $labels.group }} is missing"
          description: "Metrics come from {{ $value }} members only. One is down, or Prometheus cannot reach it."
      - alert: RaftResourceHigh
        expr: raft_resource_used_ratio >= 0.8 < 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}"
          description: "Raise the limit or reduce the usage before it runs out."
      - alert: RaftResourceCritical
        expr: raft_resource_used_ratio >= 0.9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}"
          description: "Raise the limit or reduce the usage before it runs out."
      - alert: RaftMemberStuck
        expr: raft_status_age_seconds > 30
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.group }} has not updated its status for {{ $value | humanizeDuration }}"
          description: "Its process is running, but its event loop is blocked. Take a thread dump before restarting it."
      - alert: RaftLeaderUnsteady
        expr: max by (cluster, group) (changes(raft_term[10m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} had at least {{ $value }} elections within ten minutes"
          description: "Writes stall during each election. Check for process pauses, slow disks and packet loss."
      - alert: RaftMemberPaused
        expr: raft_paused_seconds > 2
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} was paused for {{ $value | humanizeDuration }} of the last 20 s"
          description: "Check for GC pauses, CPU starvation or a suspended machine. A paused leader is replaced."
      - alert: RaftMemberDamaged
        expr: raft_node_damaged == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has lost log entries"
          description: "It does not vote or count for the quorum until a leader restores them. {{ $labels.group }} tolerates one failure fewer."
      - alert: RaftWritesSlow
        expr: raft_stage_latency_seconds{stage="NODE", quantile="0.5"} > 0.25
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The p50 write latency through {{ $labels.node }} is {{ $value | humanizeDuration }}"
          description: "The console's write latency section shows the slow stage."
      - alert: RaftDiskSlow
        expr: raft_write_oldest_seconds > 1 or raft_stage_latency_seconds{stage="LOG", quantile="0.99"} > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.node }} needs {{ $value | humanizeDuration }} for a write"
          description: "Each write waits for fsync on a quorum, so slow disks delay commits."
      - alert: RaftDiskShort
        expr: raft_storage_shortage == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.node }} is low on space"
          description: "The member rejects entries until disk space is freed."
      - alert: RaftWitnessLogHigh
        expr: raft_witness_retained_bytes / raft_witness_retained_max_bytes > 0.5
        labels: {severity: critical}
        annotations:
          summary: "The witness {{ $labels.node }} retains {{ $value | humanizePercentage }} of its log limit"
          description: "A data member of {{ $labels.group }} is behind. Start or replace it: at the limit, writes fail."
      - alert: RaftSingleCopy
        expr: max by (cluster, group) (raft_state_copies == 1) and on (cluster, group) raft_witness == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Only one member of {{ $labels.group }} has a current copy of the state"
          description: "A witness has only the log. Start or replace the other data member, and take a backup."
      - alert: RaftFollowerBehind
        expr: raft_follower_lag_entries > 100000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} entries behind {{ $labels.node }}"
          description: "It cannot take over, and {{ $labels.group }} tolerates one failure fewer."
      - alert: RaftFollowerSilent
        expr: raft_follower_contact_age_seconds > 10
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} has not responded to {{ $labels.node }} for {{ $value | humanizeDuration }}"
          description: "It is down, partitioned or paused. {{ $labels.group }} tolerates one failure fewer."
      - alert: RaftApplyBehind
        expr: raft_commit_index - raft_applied_index > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The state machine of {{ $labels.node }} is {{ $value }} commands behind"
          description: "Commands are committed faster than it applies them."
      - alert: RaftSnapshotFails
        expr: raft_snapshot_failed == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has failed to save a snapshot for an hour"
          description: "Its Raft log is not compacted and will fill the disk. The process log has the cause."
      - alert: RaftUpgradeIncomplete
        expr: |
          max by (cluster, group) (raft_application_version_supported)
            > max by (cluster, group) (raft_application_version_effective)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.group }} has not reached application version {{ $value }} for an hour"
          description: "A member is older or down, so commands that need this version are rejected. 'raftctl status' shows which."
      - alert: RaftTasksFailed
        expr: max by (cluster, group, tag) (raft_tasks{state="FAILED"} or raft_host_tasks{state="FAILED"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Tasks '{{ $labels.tag }}' of {{ or $labels.group $labels.cluster }} have failed, and are not retried"
          description: "Fix the cause. Then use the console, 'raftctl rows retry-tasks' or 'raftctl rows remove-tasks'."
      - alert: RaftAlarm
        expr: raft_alarm{code!~"STATE_DIVERGED|SECOND_GROUP|SPLIT_BRAIN|WITNESS_LOG|DISK_FULL"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} of {{ $labels.group }} reports {{ $labels.code }}"
          description: "The manual explains each alarm code. The member's log has the full message."
      - alert: RaftWarning
        expr: max by (cluster, node) (raft_warning == 1 or raft_host_warning == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} warns about its credentials, certificates or ports"
          description: "'raftctl status' shows the warning."
  - name: vertx-raft-hosts
    rules:
      - alert: RaftHostQuorumNotInSync
        expr: min by (cluster) (raft_host_fault_tolerance < 0)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "A group of {{ $labels.cluster }} has a leader, but no quorum that is in sync"
          description: "Too many voters are down, far behind or unable to store entries. 'raftctl status' names them."
      - alert: RaftHostFailed
        expr: raft_host_failed == 1
        labels: {severity: critical}
        annotations:
          summary: "The host {{ $labels.node }} has failed"
          description: "All its replicas are down. Find the cause in its log, then restart it."
      - alert: RaftHostStuck
        expr: raft_host_status_age_seconds > 30
        labels: {severity: critical}
        annotations:
          summary: "The host {{ $labels.node }} has not updated its status for {{ $value | humanizeDuration }}"
          description: "Its process is running, but its event loop is blocked. Take a thread dump before restarting it."
      - alert: RaftHostsAbsent
        expr: max by (cluster) (max_over_time(raft_host_nodes[1h])) unless max by (cluster) (raft_host_nodes)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No host of {{ $labels.cluster }} reports metrics"
          description: "All hosts are down, or Prometheus cannot reach them."
      - alert: RaftHostGroupsNoLeader
        expr: max by (cluster) (raft_host_replicas{state="NO_LEADER"}) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "At least {{ $value }} groups of {{ $labels.cluster }} have a replica without a leader"
          description: "'raftctl groups --state no-leader' lists the groups whose writes are unavailable."
      - alert: RaftHostGroupsMissing
        expr: max by (cluster) (raft_host_groups_missing) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node reports a replica of {{ $value }} groups of {{ $labels.cluster }}"
          description: "They cannot be read or written. 'raftctl status' shows the remedy."
      - alert: RaftHostReplicasFailed
        expr: sum by (cluster, node) (raft_host_replicas{state="FAILED"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.node }} have failed"
          description: "'raftctl groups --state failed' shows the causes. Fix them, then run 'raftctl groups start'."
      - alert: RaftHostDiskShort
        expr: raft_host_storage_shortage == 1
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.node }} is low on space"
          description: "Its replicas reject entries until disk space is freed."
      - alert: RaftHostNodeDown
        expr: count by (cluster, peer) (raft_host_peer_up == 0)
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} does not answer {{ $value }} nodes of {{ $labels.cluster }}"
          description: "It is down, partitioned or stalled. Its groups tolerate one failure fewer."
      - alert: RaftHostGroupsDegraded
        expr: max by (cluster) (raft_host_replicas{state="DEGRADED"}) > 0 unless on (cluster) raft_host_peer_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "At least {{ $value }} groups of {{ $labels.cluster }} are degraded"
          description: "All nodes are up, but replicas are stopped or do not respond. 'raftctl groups' lists them."
      - alert: RaftHostResourceHigh
        expr: raft_host_resource_used_ratio >= 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}"
          description: "Raise the limit or reduce the usage before it runs out."
      - alert: RaftHostAlmostFull
        expr: sum by (cluster, node) (raft_host_replicas) / max by (cluster, node) (raft_host_replicas_max) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} hosts {{ $value | humanizePercentage }} of groupsMax"
          description: "Raise groupsMax, or add nodes and run 'raftctl nodes rebalance'."
      - alert: RaftHostOverloaded
        expr: rate(raft_host_overloads_total[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} rejects commands for lack of memory"
          description: "Raise memoryBytesMax, or reduce the commands in flight."
      - alert: RaftHostDuplicateGroup
        expr: max by (cluster) (raft_host_alarms{code="DUPLICATE_GROUP"}) > 0
        labels: {severity: critical}
        annotations:
          summary: "Several groups of {{ $labels.cluster }} have the same id"
          description: "'raftctl groups' names their nodes. Choose one, and destroy the other with --force --node."
      - alert: RaftHostAlarm
        expr: raft_host_alarms{code!~"PEER_UNREACHABLE|NO_LEADER|DISK_FULL|DUPLICATE_GROUP"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} reports {{ $labels.code }}"
          description: "'raftctl nodes' and the host's log have the full message."
      # Fires when a success is overdue by 15 minutes plus twice the duration of the last one. The history covers a job
      # that no node has any more: widen its two days for rarer jobs, and silence the alert for a job that you remove.
      - alert: RaftJobStopped
        expr: >-
          time() - (
            max by (cluster_name, job_name) (raft_coordination_job_due_timestamp_seconds > 0)
            or max by (cluster_name, job_name) (max_over_time(raft_coordination_job_due_timestamp_seconds[2d]))
          ) > 900 + 2 * (
            max by (cluster_name, job_name) (raft_coordination_job_duration_seconds >= 0)
            or 0 * max by (cluster_name, job_name) (max_over_time(raft_coordination_job_due_timestamp_seconds[2d]))
          )
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Job {{ $labels.job_name }} of {{ $labels.cluster_name }} is due, but has not succeeded"
          description: "Its runs fail, hang or are skipped, a wrong clock has claimed a future time, or no node has the job. See 'raftctl coordination runs'."
