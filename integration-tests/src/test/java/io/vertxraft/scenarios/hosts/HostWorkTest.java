package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.OperatedHosts.createGroups;
import static io.vertxraft.scenarios.hosts.OperatedHosts.id;
import static io.vertxraft.scenarios.hosts.OperatedHosts.unbalanced;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.runtime.host.wire.HostProtocol;
import io.vertxraft.tools.verification.host.HostTraffic;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Limits the work per group on three hosts, beyond that of an idle cluster without groups. The same
 * limits hold for both sizes, so work that grows faster than the number of groups exceeds them.
 */
class HostWorkTest {
  private static final long PHASE_MS = 15_000;

  private enum Work {
    GROUP_MESSAGES,
    HOST_BYTES,
    TASKS,
    TIMERS,
    LOG_WRITES,
    /** Requests that make another host describe its replicas. */
    LISTINGS
  }

  private final SimHosts hosts = new SimHosts(1, 3, unbalanced()).withoutOracles();
  private Map<Work, Long> counts = new EnumMap<>(Work.class);
  private Map<Work, Long> idle;
  private int groups;

  @ParameterizedTest
  @ValueSource(ints = {120, 360})
  void theWorkPerGroupIsLimited(int groupCount) {
    groups = groupCount;
    start();

    assertWork(
        "creation", () -> createGroups(hosts, groups, "n1", "n2", "n3"), 35, 4_000, 225, 5, 18);
    // The dead host sends no pings, so the hosts send fewer bytes than when they are idle.
    assertWork("failover", hosts.leader(id(0)).host()::kill, 9, 0, 23, 3, 2);
    assertWork("return", hosts::startAll, 29, 900, 100, 8, 1);
    assertWork("restart", this::restartAll, 47, 1_800, 195, 11, 7);
  }

  private void start() {
    hosts.network().eachLink(link -> link.ordered(true));
    hosts.traffic().drop(this::countMessage);
    hosts
        .loop()
        .trace()
        .onRecord(
            (timeNanos, kind, owner, first, detail) -> {
              switch (kind) {
                case TASK -> add(Work.TASKS, 1);
                case TIMER -> add(Work.TIMERS, 1);
                case DISK_WRITE -> add(Work.LOG_WRITES, 1);
                default -> {}
              }
            });
    hosts.startAll().run(PHASE_MS);
    idle = count(() -> {});
  }

  private void restartAll() {
    hosts.hosts().forEach(SimHost::kill);
    hosts.startAll();
  }

  private boolean countMessage(HostTraffic.Sent sent) {
    if (sent.message() != null) {
      add(Work.GROUP_MESSAGES, 1);
    } else {
      add(Work.HOST_BYTES, sent.payload().length);
      add(Work.LISTINGS, sent.mentions("\"kind\":\"" + HostProtocol.CHANGES.kind() + '"') ? 1 : 0);
    }
    return false;
  }

  private void add(Work work, long amount) {
    counts.merge(work, amount, Long::sum);
  }

  private Map<Work, Long> count(Runnable action) {
    counts = new EnumMap<>(Work.class);
    long end = hosts.nowMs() + PHASE_MS;
    action.run();
    hosts.run(end - hosts.nowMs());
    return Map.copyOf(counts);
  }

  /** Takes the limits in the order of {@link Work}; no listing is allowed. */
  private void assertWork(String phase, Runnable action, double... limits) {
    Map<Work, Long> done = count(action);
    assertThat(IntStream.range(0, groups)).allMatch(group -> hosts.leader(id(group)) != null);
    for (int i = 0; i < limits.length; i++) {
      Work work = Work.values()[i];
      double extra = done.getOrDefault(work, 0L) - idle.getOrDefault(work, 0L);
      assertThat(extra / groups).as("%s per group in a %s", work, phase).isLessThan(limits[i]);
    }
    assertThat(done.getOrDefault(Work.LISTINGS, 0L)).as("listings in a %s", phase).isZero();
  }
}
