package io.vertxraft.server.impl.cli;

import io.vertxraft.RaftOptions;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import java.util.Locale;
import java.util.function.ObjLongConsumer;

/**
 * The numeric flags, each named after its constant. A flag for a library option takes its help
 * text, default and range from that option's descriptor.
 */
public enum Setting {
  ELECTION_TIMEOUT_MS(raft("electionTimeoutMs", RaftOptions::setElectionTimeoutMs)),
  HEARTBEAT_INTERVAL_MS(
      raft("heartbeatIntervalMs", RaftOptions::setHeartbeatIntervalMs)
          .note("At most half of --election-timeout-ms.")),
  APPLY_TIMEOUT_MS(
      raft("applyTimeoutMs", RaftOptions::setApplyTimeoutMs).note("HTTP status: 504.")),
  READ_TIMEOUT_MS(raft("readTimeoutMs", RaftOptions::setReadTimeoutMs).note("HTTP status: 503.")),
  READS_IN_FLIGHT_MAX(
      raft("readsInFlightMax", (raft, n) -> raft.setReadsInFlightMax((int) n))
          .note("HTTP status: 503.")),
  CLOCK_DRIFT_MAX_PERCENT(
      raft("clockDriftMaxPercent", (raft, n) -> raft.setClockDriftMaxPercent((int) n))
          .note("Must be the same on every member.")),
  TRANSFER_TIMEOUT_MS(raft("transferTimeoutMs", RaftOptions::setTransferTimeoutMs)),
  STORAGE_STALL_MS(raft("storageStallMs", RaftOptions::setStorageStallMs)),
  PROPOSALS_IN_FLIGHT_MAX(
      raft("proposalsInFlightMax", (raft, n) -> raft.setProposalsInFlightMax((int) n))
          .note("HTTP status: 503.")),
  PROPOSAL_BYTES_IN_FLIGHT_MAX(
      raft("proposalBytesInFlightMax", RaftOptions::setProposalBytesInFlightMax)
          .note("At least the size of the largest command.")),
  APPEND_ENTRIES_MAX(raft("appendEntriesMax", (raft, n) -> raft.setAppendEntriesMax((int) n))),
  APPEND_BYTES_MAX(
      raft("appendBytesMax", (raft, n) -> raft.setAppendBytesMax((int) n)).upTo(4L * 1024 * 1024)),
  REPLICATION_MESSAGES_IN_FLIGHT_MAX(
      raft(
          "replicationMessagesInFlightMax",
          (raft, n) -> raft.setReplicationMessagesInFlightMax((int) n))),
  REPLICATION_BYTES_IN_FLIGHT_MAX(
      raft("replicationBytesInFlightMax", RaftOptions::setReplicationBytesInFlightMax)),
  LOG_CACHE_BYTES_MAX(raft("logCacheBytesMax", RaftOptions::setLogCacheBytesMax)),
  REPLICA_CHECK_INTERVAL_MS(raft("replicaCheckIntervalMs", RaftOptions::setReplicaCheckIntervalMs)),
  SNAPSHOT_ENTRIES(snapshots("entries", SnapshotOptions::setEntries)),
  SNAPSHOT_LOG_BYTES(snapshots("logBytes", SnapshotOptions::setLogBytes)),
  SNAPSHOT_INTERVAL_S(snapshots("intervalMs", SnapshotOptions::setIntervalMs).inSeconds()),
  SNAPSHOTS_KEPT(snapshots("kept", (snapshots, n) -> snapshots.setKept((int) n))),
  SNAPSHOT_RETAIN_ENTRIES(snapshots("retainEntries", SnapshotOptions::setRetainEntries)),
  SNAPSHOT_COMPRESSED(
      new Spec(
          "1 compresses snapshot downloads; 0 does not.",
          0,
          0,
          1,
          (raft, n) -> raft.getSnapshots().setCompressed(n == 1))),
  SNAPSHOT_BYTES_PER_SECOND_MAX(
      library(
              PeerTransportOptions.class,
              new GrpcTransportOptions(),
              "snapshotBytesPerSecondMax",
              Setting::none)
          .note("Otherwise at least " + Setting.SNAPSHOT_BYTES_PER_SECOND_MIN + ".")),
  SERVE_CLIENTS(
      server(
          "1 accepts RaftClient connections at the address in --members; 0 does not. Roles do not"
              + " apply there: with TLS every certificate of --tls-ca can read and change all data,"
              + " and without TLS anyone can.",
          0,
          0,
          1)),
  UNPROTECTED(
      server(
          "1 states that the network is trusted. With 0, a start fails if, beyond loopback, the peer"
              + " port lacks TLS, or --http lacks credentials with HTTPS or a trusted proxy.",
          0,
          0,
          1)),
  ADMIN_ACTIONS(
      server(
          "0 turns off this member's console actions, backups and /admin/snapshot for all roles.",
          1,
          0,
          1)),
  HTTP_CONNECTIONS_MAX(
      server(
          "Concurrent HTTP connections. Connections that have sent nothing are evicted for new"
              + " ones. Health checks, metrics and the console have a reserve.",
          HttpOptions.DEFAULT_CONNECTIONS_MAX,
          1,
          1_000_000)),
  HTTP_IDLE_TIMEOUT_MS(
      server(
          "Time after which an idle HTTP connection is closed. Keep it above the load balancer's.",
          HttpOptions.DEFAULT_IDLE_TIMEOUT_MS,
          1_000,
          86_400_000)),
  STOP_DELAY_MS(
      server(
          "Time to keep serving clients after SIGTERM, while /health returns 503, so that load"
              + " balancers can react.",
          ServerOptions.DEFAULT_STOP_DELAY_MS,
          0,
          86_400_000)),
  START_TIMEOUT_S(
      server(
          "Seconds after which the process exits if the member has not started, which includes"
              + " opening the data directory.",
          ServerOptions.DEFAULT_START_TIMEOUT_SECONDS,
          1,
          86_400));

  /** The smallest value of {@link #SNAPSHOT_BYTES_PER_SECOND_MAX} other than 0. */
  static final long SNAPSHOT_BYTES_PER_SECOND_MIN = 16 * 1024;

  private final Spec spec;

  Setting(Spec spec) {
    this.spec = spec;
  }

  private record Spec(
      String help, long defaultValue, long min, long max, ObjLongConsumer<RaftOptions> target) {
    Spec note(String note) {
      return new Spec(help + " " + note, defaultValue, min, max, target);
    }

    Spec upTo(long limit) {
      return new Spec(help, defaultValue, min, limit, target);
    }

    Spec inSeconds() {
      return new Spec(
          help + " In seconds.",
          defaultValue / 1_000,
          min / 1_000,
          max / 1_000,
          (raft, seconds) -> target.accept(raft, 1_000 * seconds));
    }
  }

  private static Spec raft(String name, ObjLongConsumer<RaftOptions> target) {
    return library(RaftOptions.class, new RaftOptions(), name, target);
  }

  private static Spec snapshots(String name, ObjLongConsumer<SnapshotOptions> target) {
    return library(
        SnapshotOptions.class,
        new SnapshotOptions(),
        name,
        (raft, n) -> target.accept(raft.getSnapshots(), n));
  }

  private static Spec library(
      Class<?> type, Object defaults, String name, ObjLongConsumer<RaftOptions> target) {
    OptionTable table = OptionTable.of(type);
    NumericOption option = table.describe(name);
    long min = option.orZero() ? 0 : option.min();
    return new Spec(
        option.help(),
        table.get(defaults, name),
        min,
        Math.min(table.max(name), NumberFlag.LIMIT),
        target);
  }

  private static Spec server(String help, long defaultValue, long min, long max) {
    return new Spec(help, defaultValue, min, max, Setting::none);
  }

  private static void none(RaftOptions raft, long value) {}

  /** Returns the flag. */
  public NumberFlag flag() {
    String option = "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new NumberFlag(option, spec.help(), spec.defaultValue(), spec.min(), spec.max());
  }

  /** Sets the node's option that corresponds to this flag, if there is one. */
  void set(RaftOptions raft, long value) {
    spec.target().accept(raft, value);
  }
}
