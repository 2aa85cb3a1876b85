package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import io.vertxraft.GroupOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Creates the demo's groups, writes to them and checks the acknowledged writes. A few groups are
 * hot and most are idle. Confined to the demo's context.
 */
final class GroupsLoad {
  private static final int REPLICAS = 3;
  private static final int CREATIONS_MAX = 32;
  private static final int OUTSTANDING_MAX = 1_000;
  private static final long OUTSTANDING_BYTES_MAX = 64L * 1024 * 1024;
  private static final long CHECK_TIMEOUT_MS = 10_000;

  /** Each group gets this share of the writes that the one before it gets. */
  private static final double DECAY = 0.75;

  private static final class Group {
    final String id;
    final AckLedger ledger = new AckLedger();
    long nextId;

    Group(int number) {
      id = String.format(Locale.ROOT, "g%04d", number);
    }
  }

  /**
   * The result of a check.
   *
   * @param wrong the writes that were lost or applied twice
   * @param unchecked the groups of which no quorum could be checked
   */
  record Report(long acknowledged, long wrong, long unchecked) {
    @Override
    public String toString() {
      return String.format(
              Locale.ROOT, "acknowledged writes lost or repeated: %,d of %,d", wrong, acknowledged)
          + (unchecked == 0
              ? ""
              : "; groups that cannot be checked without a quorum: " + unchecked);
    }
  }

  private final DemoHosts hosts;
  private final long runId;
  private final int valueBytes;
  private final int replicas;
  private final List<Group> groups;
  private final SplittableRandom random;
  private int outstanding;
  private long acknowledged;

  GroupsLoad(DemoHosts hosts, DemoOptions options, long runId) {
    this.hosts = hosts;
    this.runId = runId;
    this.valueBytes = options.valueBytes();
    this.replicas = Math.min(REPLICAS, hosts.size());
    this.groups = IntStream.rangeClosed(1, options.groups()).mapToObj(Group::new).toList();
    this.random = new SplittableRandom(runId);
  }

  /** Creates the groups that do not exist. */
  Future<Void> create(RaftHost host) {
    List<Future<Void>> lanes = new ArrayList<>();
    for (Group group : groups) {
      Future<Void> before =
          lanes.size() < CREATIONS_MAX ? Future.succeededFuture() : lanes.remove(0);
      lanes.add(before.compose(done -> create(host, group)));
    }
    return Future.join(lanes).mapEmpty();
  }

  private Future<Void> create(RaftHost host, Group group) {
    return host.createGroup(group.id, new GroupOptions().setReplicaCount(replicas))
        .recover(
            cause ->
                cause instanceof Rejected rejected
                        && rejected.reason() == Rejected.Reason.GROUP_EXISTS
                    ? Future.succeededFuture()
                    : Future.failedFuture(cause));
  }

  /** Sends writes through random nodes, as far as the limit on pending ones permits. */
  void write(long count) {
    List<DemoHost> up = List.copyOf(hosts.running().values());
    long room = Math.min(OUTSTANDING_MAX, OUTSTANDING_BYTES_MAX / valueBytes) - outstanding;
    for (int i = 0; i < Math.min(count, room) && !up.isEmpty(); i++) {
      int rank = (int) (Math.log(1 - random.nextDouble()) / Math.log(DECAY));
      Group group = groups.get(rank % groups.size());
      long id = group.nextId++;
      outstanding++;
      up.get(random.nextInt(up.size()))
          .api()
          .group(group.id)
          .apply(new WriteCommand(runId, id).encode(valueBytes))
          .onComplete(
              (reply, cause) -> {
                outstanding--;
                if (cause == null) {
                  acknowledged++;
                  group.ledger.acknowledge(id, reply.getLong(0));
                }
              });
    }
  }

  long acknowledged() {
    return acknowledged;
  }

  /** Checks all writes acknowledged up to now; never fails. */
  Future<Report> check() {
    List<Future<LossCheck.Report>> checks =
        groups.stream()
            .filter(group -> group.ledger.count() > 0)
            .map(
                group ->
                    new LossCheck(
                            () -> statesOf(group),
                            () -> replicas / 2 + 1,
                            group.ledger,
                            false,
                            CHECK_TIMEOUT_MS)
                        .run())
            .toList();
    return Future.all(checks).map(done -> sum(checks.stream().map(Future::result).toList()));
  }

  private Map<String, DemoStateMachine> statesOf(Group group) {
    Map<String, DemoStateMachine> states = new TreeMap<>();
    hosts
        .running()
        .forEach((id, node) -> states.compute(id, (same, none) -> node.stateOf(group.id)));
    return states;
  }

  private static Report sum(List<LossCheck.Report> reports) {
    return new Report(
        reports.stream().mapToLong(LossCheck.Report::acknowledged).sum(),
        reports.stream().mapToLong(report -> report.lost() + report.appliedTwice()).sum(),
        reports.stream().filter(report -> !report.isConclusive()).count());
  }
}
