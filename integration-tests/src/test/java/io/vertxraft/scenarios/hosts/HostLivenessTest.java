package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.LeaderLease;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.StateMachine;
import io.vertxraft.consensus.RoleKind;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quiescence on whole hosts: traffic, failover, pauses, campaign slots and log time. */
class HostLivenessTest {
  private final RaftHostOptions options = new RaftHostOptions().setBalanceLeaders(false);
  private final List<String> groups = new ArrayList<>();
  private SimHosts hosts;

  private void start(int groupCount) {
    if (hosts == null) {
      hosts = new SimHosts(1, 3, options);
    }
    hosts.startAll();
    IntStream.range(0, groupCount).forEach(i -> groups.add("g" + i));
    groups.forEach(group -> hosts.create(group, "n1", "n2", "n3"));
    awaitQuiescence();
  }

  private void awaitQuiescence() {
    hosts.require(() -> groups.stream().allMatch(hosts::isQuiescent), 10_000, "all groups quiesce");
  }

  private List<Long> terms() {
    return groups.stream().map(group -> hosts.leader(group).core().term()).toList();
  }

  private boolean areLedWithout(String nodeId) {
    return groups.stream()
        .map(hosts::leader)
        .allMatch(leader -> leader != null && !leader.nodeId().equals(nodeId));
  }

  @Test
  void idleGroupsSendNothingAndObservingThemWakesNone() {
    start(5);
    hosts.run(3_000);
    long sent = hosts.traffic().groupMessages();

    hosts.run(60_000);
    for (SimHost host : hosts.hosts()) {
      RaftStatus status = hosts.await(host.node("g0").status());
      assertThat(status.isQuiescent()).isTrue();
      assertThat(status.getLeaderContactAgeMs()).isLessThan(200);
      assertThat(status.getFollowers()).allMatch(follower -> follower.getLastContactAgeMs() < 200);
      assertThat(status.getAlarms()).isEmpty();
      hosts.read(host.nodeId(), "g0", Consistency.LOCAL);
    }

    assertThat(hosts.traffic().groupMessages()).isEqualTo(sent);
    hosts.hosts().forEach(host -> hosts.await(host.node("g0").membership()));
    assertThat(hosts.isQuiescent("g0")).isTrue();
  }

  @Test
  void commandsAndReadsWorkOnEveryReplicaAfterALongIdlePeriod() {
    start(1);
    List<Long> terms = terms();
    long count = 0;
    for (String node : List.of("n1", "n2", "n3")) {
      hosts.run(30_000);
      assertThat(hosts.write(node, "g0").count()).isEqualTo(++count);
      hosts.run(60_000);
      assertThat(hosts.isQuiescent("g0")).isTrue();
      assertThat(hosts.read(node, "g0", Consistency.LEASE).count()).isEqualTo(count);
    }

    assertThat(terms()).isEqualTo(terms);
  }

  @Test
  void askingForTheLeaseWakesTheLeaderAndKeepsItAwake() {
    start(1);
    RaftNode leader = hosts.leader("g0").host().node("g0");
    for (int i = 0; i < 30; i++) {
      leader.leaderLease();
      hosts.run(100);
    }

    for (int i = 0; i < 100; i++) {
      assertThat(leader.leaderLease().getState()).isEqualTo(LeaderLease.State.VALID);
      hosts.run(100);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPeerWithOtherTimingKeepsGroupsAwakeAndDoesNotCountForLeases(boolean isTimeout) {
    hosts = new SimHosts(1, 3, options);
    RaftOptions other = hosts.host("n3").options().getGroupDefaults();
    if (isTimeout) {
      other.setElectionTimeoutMs(1_500);
    } else {
      other.setClockDriftMaxPercent(other.getClockDriftMaxPercent() + 1);
    }
    hosts.startAll().create("alike", "n1", "n2");
    hosts.create("mixed", "n1", "n3");

    assertThat(hosts.await(hosts.api("n1").status()).alarms())
        .extracting(RaftAlarm::getCode)
        .containsExactly(RaftAlarm.TIMING_DIFFERS);
    assertThat(hosts.runUntil(() -> hosts.isQuiescent("mixed"), 6_000)).isFalse();
    assertThat(hosts.isQuiescent("alike")).isTrue();
    assertThat(obtainsLease("mixed")).isFalse();
    assertThat(obtainsLease("alike")).isTrue();
  }

  private boolean obtainsLease(String groupId) {
    RaftNode leader = hosts.leader(groupId).host().node(groupId);
    for (int i = 0; i < 50 && leader.leaderLease().getState() != LeaderLease.State.VALID; i++) {
      hosts.run(100);
    }
    return leader.leaderLease().getState() == LeaderLease.State.VALID;
  }

  @Test
  void theElectionTimeoutOfOneGroupCannotChange() {
    start(1);
    JsonObject change = new JsonObject().put("electionTimeoutMs", 3_000);

    assertThat(hosts.failureOf(hosts.host("n1").node("g0").reconfigure(change)))
        .hasMessageContaining("from 1000 to 3000");
  }

  @Test
  void aSilentNodeIsReplacedWithinOneAndAHalfTimeouts() {
    start(12);
    hosts.network().isolate("n1");

    hosts.require(() -> areLedWithout("n1"), 1_500, "the other nodes lead");
  }

  @Test
  void aFollowerThatIsPartitionedOnlyFromItsLeaderDoesNotDeposeIt() {
    start(12);
    groups.removeIf(group -> !hosts.leader(group).nodeId().equals("n1"));
    assertThat(groups).isNotEmpty();
    List<Long> terms = terms();

    hosts.network().cut("n1", "n3");
    hosts.run(20_000);

    assertThat(terms()).isEqualTo(terms);
  }

  @Test
  void aMemberThatNoHostPingsKeepsItsGroupAwake() {
    hosts = new SimHosts(1, 3, options).withEarlierGroup("g0", "n1", "n2", "n3");
    start(1);
    hosts.host("n3").kill();
    for (String node : List.of("n1", "n2")) {
      HostParts parts = hosts.host(node).api().parts();
      parts.scheduler().execute(() -> parts.nodes().forget("n3"));
      hosts.run(1);
    }
    hosts.require(() -> areLedWithout("n3"), 5_000, "the other nodes lead");
    hosts.write("n1", "g0");

    assertThat(hosts.runUntil(() -> hosts.isQuiescent("g0"), 10_000)).isFalse();
  }

  @Test
  void aFollowerWithASlowStateMachineRaisesAndClearsItsAlarm() {
    Map<String, Promise<List<Buffer>>> replies = new TreeMap<>();
    hosts =
        new SimHosts(1, 3, options)
            .withoutOracles()
            .stateMachines(
                (node, group) ->
                    batch -> replies.computeIfAbsent(node, id -> Promise.promise()).future());
    start(1);
    String leader = hosts.leader("g0").nodeId();
    RaftNode follower = hosts.host(leader.equals("n1") ? "n2" : "n1").node("g0");
    hosts.api(leader).group("g0").applyAll(List.of(Buffer.buffer("slow")));
    hosts.require(() -> replies.size() == 3, 1_000, "all apply the command");
    Promise<List<Buffer>> slow = replies.remove(follower.nodeId());
    replies.values().forEach(reply -> reply.complete(List.of(Buffer.buffer())));

    hosts.run(60_000);
    assertThat(hosts.await(follower.status()).getAlarms())
        .extracting(RaftAlarm::getCode)
        .containsExactly(RaftAlarm.STATE_MACHINE_SLOW);
    slow.complete(List.of(Buffer.buffer()));
    awaitQuiescence();

    assertThat(hosts.await(follower.status()).getAlarms()).isEmpty();
  }

  @Test
  void aPauseCausesElectionsOnlyWhereThePausedNodeLed() {
    start(12);
    List<String> ledByOthers =
        groups.stream().filter(group -> !hosts.leader(group).nodeId().equals("n1")).toList();
    assertThat(ledByOthers).hasSizeBetween(1, 11);
    groups.retainAll(ledByOthers);
    List<Long> terms = terms();
    long sent = ledByOthers.stream().mapToLong(hosts.traffic()::groupMessages).sum();

    hosts.host("n1").pause(1_200);
    hosts.run(10_000);

    assertThat(terms()).isEqualTo(terms);
    assertThat(ledByOthers.stream().mapToLong(hosts.traffic()::groupMessages).sum())
        .isEqualTo(sent);
  }

  @Test
  void campaignsAreLimitedAndAllGroupsStillGetALeader() {
    options.setCampaignsMax(2);
    start(12);
    hosts.host("n1").kill();

    int[] most = {0};
    hosts.require(
        () -> {
          most[0] = Math.max(most[0], campaigns("n2"));
          return areLedWithout("n1");
        },
        3_000,
        "the other nodes lead");
    assertThat(most[0]).isBetween(1, 2);
  }

  @Test
  void mostGroupsSleepThroughABriefOutageOfTheirQuorum() {
    options.setCampaignsMax(2);
    start(30);

    hosts.host("n1").pause(1_300);
    hosts.host("n2").pause(1_300);
    hosts.run(1_250);
    assertThat(hosts.host("n3").replicas())
        .filteredOn(replica -> !replica.isQuiescent())
        .hasSizeBetween(1, 4);

    hosts.require(() -> groups.stream().allMatch(hosts::isQuiescent), 10_000, "all groups are led");
  }

  private int campaigns(String nodeId) {
    return (int)
        hosts.host(nodeId).replicas().stream()
            .map(replica -> replica.core().roleKind())
            .filter(role -> role == RoleKind.PRE_CANDIDATE || role == RoleKind.CANDIDATE)
            .count();
  }

  @Test
  void groupsWithoutALiveQuorumRarelyCampaignAndResumeWithIt() {
    start(6);
    hosts.network().isolate("n1");
    hosts.network().isolate("n2");
    hosts.run(5_000);
    int[] requests = {0};
    hosts
        .traffic()
        .drop(
            sent -> {
              requests[0] +=
                  sent.message() instanceof PreVoteRequest && sent.from().equals("n3") ? 1 : 0;
              return false;
            });

    hosts.run(20_000);
    // The registry is the seventh group.
    assertThat(requests[0]).isBetween(1, 7 * 2 * 4);

    hosts.network().healAll();
    hosts.require(() -> groups.stream().allMatch(hosts::hasConverged), 2_000, "all groups are led");
  }

  @Test
  void aStateMachinesTimerFiresInAQuiescentGroup() {
    Set<Long> firedAtMs = new TreeSet<>();
    hosts =
        new SimHosts(1, 3, options)
            .withoutOracles()
            .stateMachines((node, group) -> new Alarm(firedAtMs));
    start(1);
    hosts.await(hosts.api("n1").group("g0").applyAll(List.of(Buffer.buffer("set"))));
    long setAtMs = hosts.nowMs();

    hosts.run(60_000);
    assertThat(hosts.runUntil(() -> hosts.isQuiescent("g0"), 30_000)).isTrue();
    hosts.require(() -> !firedAtMs.isEmpty(), Alarm.DELAY_MS, "the timer fires");

    assertThat(hosts.nowMs() - setAtMs).isBetween(Alarm.DELAY_MS - 100, Alarm.DELAY_MS + 100);
  }

  private static final class Alarm implements StateMachine {
    static final long DELAY_MS = 300_000;

    private final Set<Long> firedAtMs;
    private long dueMs = Long.MAX_VALUE;

    Alarm(Set<Long> firedAtMs) {
      this.firedAtMs = firedAtMs;
    }

    @Override
    public Future<List<Buffer>> apply(List<Command> batch) {
      for (Command command : batch) {
        if (command.timeMs() >= dueMs) {
          firedAtMs.add(command.timeMs());
          dueMs = Long.MAX_VALUE;
        } else if (!command.isNotification()) {
          dueMs = command.timeMs() + DELAY_MS;
        }
      }
      return Future.succeededFuture(batch.stream().map(command -> Buffer.buffer()).toList());
    }

    @Override
    public long wakeAtMs() {
      return dueMs;
    }
  }
}
