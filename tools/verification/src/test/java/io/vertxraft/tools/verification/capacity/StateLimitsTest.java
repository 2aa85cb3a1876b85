package io.vertxraft.tools.verification.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.HostStatus;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.runtime.host.liveness.HostLiveness;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of the heap and of the volumes, as members and hosts exchange them. */
class StateLimitsTest {
  private static final long MIB = 1 << 20;
  private static final long HEAP = 100 * MIB;

  /** Allows a state of 1 GiB. */
  private static final long VOLUME = 5L << 30;

  private final SimHosts sim = new SimHosts(1, 5, new RaftHostOptions()).withoutOracles();
  private final Map<String, SizedState> states = new HashMap<>();
  private boolean newStatesHang;

  private void configure(long... volumes) {
    sim.stateMachines(
        (nodeId, groupId) ->
            states.compute(nodeId + groupId, (key, old) -> new SizedState(newStatesHang)));
    for (int i = 0; i < sim.hosts().size(); i++) {
      SimHost host = sim.hosts().get(i);
      host.options().getGroupDefaults().setStateBytesMax(HEAP);
      host.volumeBytes(volumes[Math.min(i, volumes.length - 1)]);
    }
  }

  private SizedState state(String nodeId, String groupId) {
    return states.get(nodeId + groupId);
  }

  /** Returns the refusal, or an empty text. */
  private String add(Function<Buffer, Future<Buffer>> group, long heapBytes, long totalBytes) {
    String refusal = sim.await(group.apply(SizedState.adding(heapBytes, totalBytes))).toString();
    sim.run(1_000);
    return refusal;
  }

  private static List<String> texts(List<RaftAlarm> alarms) {
    return alarms.stream()
        .filter(alarm -> alarm.getCode().equals(RaftAlarm.STATE_LIMIT))
        .map(RaftAlarm::getText)
        .toList();
  }

  @Nested
  class OfAGroup {
    private void start(long... volumes) {
      configure(volumes);
      restart("n1", "n2", "n3");
    }

    private void restart(String... ids) {
      for (String id : ids) {
        if (sim.host(id).isUp()) {
          sim.host(id).kill();
        }
        sim.host(id).startPlain("g", "n1", "n2", "n3");
      }
      sim.run(10_000);
    }

    private Future<Buffer> send(Buffer command) {
      return sim.host("n1").node("g").apply(command);
    }

    private RaftStatus status(String id) {
      sim.run(2_000);
      return sim.await(sim.host(id).node("g").status());
    }

    @Test
    void aVolumeWithoutWorkingFilesIsNotStated() {
      sim.host("n2").hideWorkingFiles();
      start(VOLUME);

      assertThat(states.values()).noneMatch(state -> state.account().allowsFiles());
    }

    @Test
    void filesNeedTheStatementOfEveryMemberWhichOutlivesItsProcess() {
      start(VOLUME, 0, VOLUME);
      assertThat(states.values()).noneMatch(state -> state.account().allowsFiles());

      sim.host("n2").volumeBytes(VOLUME);
      restart("n2");
      assertThat(states.values()).allMatch(state -> state.account().allowsFiles());

      sim.host("n2").kill();
      restart("n1", "n3");
      assertThat(state("n1", "g").account().allowsFiles()).isTrue();
    }

    @Test
    void aMemberThatHasNeverAnsweredAllowsNoFiles() {
      start(VOLUME);
      Member absent = sim.host("n1").options().getNodes().get(3);
      sim.host("n1").node("g").changeMembership(new MembershipChange().addLearner(absent));
      sim.run(2_000);

      assertThat(state("n1", "g").account().allowsFiles()).isFalse();
    }

    @Test
    void theSmallestVolumeLimitsTheTotalAlsoWhileItIsDown() {
      start(2 * VOLUME, VOLUME, 2 * VOLUME);
      sim.host("n2").kill();
      restart("n1", "n3");

      assertThat(add(this::send, 0, 1_000 * MIB)).isEmpty();
      assertThat(add(this::send, 0, 25 * MIB))
          .contains("of the 1.0 GiB that the volume of n2 allows", "enlarge that volume");
      assertThat(texts(status("n3").getAlarms())).singleElement().asString().contains("of n2");
    }

    @Test
    void theStatusAndTheAlarmDescribeTheNearerLimit() {
      start(VOLUME);
      add(this::send, MIB / 2, MIB / 2);
      assertThat(status("n1").getProcess().getStateBytesMax()).isEqualTo(HEAP);

      // No member freezes while one has no volume.
      sim.host("n3").volumeBytes(0);
      sim.run(10_000);
      add(this::send, 82 * MIB, 200 * MIB);
      RaftStatus usual = status("n1");
      assertThat(usual.getProcess().getStateBytes()).isEqualTo(200 * MIB + MIB / 2);
      assertThat(usual.getProcess().getStateBytesMax()).isEqualTo(1024 * MIB);

      add(this::send, 4 * MIB, 0);
      RaftStatus crowded = status("n1");
      assertThat(crowded.getProcess().getStateBytesMax()).isEqualTo(HEAP);
      assertThat(texts(crowded.getAlarms())).singleElement().asString().contains("raise the heap");
      assertThat(texts(usual.getAlarms())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, give it a data directory", "2048, the volume of n4 allows 256 MiB"})
    void aNodeThatCannotHoldTheFilesIsNotAdded(long volumeMib, String reason) {
      start(VOLUME, VOLUME, VOLUME, volumeMib * MIB);
      add(this::send, 0, 500 * MIB);
      sim.host("n4").startPlain("g", "n1", "n2", "n3", "n4");
      Member small = sim.host("n1").options().getNodes().get(3);
      MembershipChange change = new MembershipChange().add(small);

      assertThat(sim.failureOf(sim.host("n1").node("g").changeMembership(change)))
          .hasMessageContaining(reason);
    }
  }

  @Nested
  class OfHosts {
    private void start(long... volumes) {
      configure(volumes);
      sim.startAll();
      sim.create("a", "n1", "n2", "n3");
      sim.create("b", "n1", "n4", "n5");
      sim.run(2_000);
    }

    private Function<Buffer, Future<Buffer>> group(String id) {
      return sim.api(id.equals("a") ? "n2" : "n4").group(id)::apply;
    }

    private void restart(String... ids) {
      Stream.of(ids).forEach(id -> sim.host(id).kill());
      Stream.of(ids).forEach(id -> sim.host(id).start());
      sim.run(15_000);
    }

    @Test
    void aGroupHasFilesIfAllItsHostsHaveStatedAVolume() {
      start(VOLUME, VOLUME, VOLUME, VOLUME, 0);
      assertThat(state("n1", "a").account().allowsFiles()).isTrue();
      assertThat(state("n1", "b").account().allowsFiles()).isFalse();

      sim.host("n3").kill();
      restart("n1", "n2");
      assertThat(state("n1", "a").account().allowsFiles()).isTrue();
    }

    @Test
    void aHostWithoutWorkingFilesStatesNoVolume() {
      sim.host("n5").hideWorkingFiles();
      start(VOLUME);

      assertThat(state("n1", "a").account().allowsFiles()).isTrue();
      assertThat(state("n1", "b").account().allowsFiles()).isFalse();
      assertThat(state("n5", "b").account().allowsFiles()).isFalse();
    }

    @Test
    void theVolumeLimitsTheSumOfTheGroups() {
      start(VOLUME, 2 * VOLUME);
      assertThat(add(group("a"), 0, 900 * MIB)).isEmpty();

      assertThat(add(group("b"), 0, 200 * MIB)).contains("that the volume of n1 allows");
      HostStatus status = sim.await(sim.api("n1").status());
      assertThat(status.process().getStateBytes()).isEqualTo(900 * MIB);
      assertThat(texts(status.alarms())).singleElement().asString().contains("enlarge");
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 0", "false, 1, 0", "false, 0, 10"})
    void groupsWithoutAnotherCommonHostShareTheRoomOfOneThatIsDown(
        boolean closes, long heapPerUnit, long totalPerUnit) {
      start(totalPerUnit == 0 ? 0 : VOLUME);
      BiFunction<String, Integer, String> grow =
          (id, units) -> add(group(id), units * heapPerUnit * MIB, units * totalPerUnit * MIB);
      grow.apply("a", 20);
      if (closes) {
        // It still sends pings when it has closed its replicas.
        sim.host("n1").stallDisk(700);
        sim.await(sim.api("n1").close());
      }
      sim.host("n1").kill();
      sim.run(5_000);

      assertThat(grow.apply("a", 40)).isEmpty();
      assertThat(grow.apply("b", 50)).contains("n1 allows");
      assertThat(grow.apply("b", 30)).isEmpty();

      sim.run(6_000);
      restart("n2", "n3", "n4", "n5");
      assertThat(grow.apply("a", 15)).contains("n1 allows");
      assertThat(grow.apply("a", 9)).isEmpty();
    }

    @Test
    void aHostThatReturnsKeepsItsEstimateUntilItHasCaughtUp() {
      start(0);
      sim.host("n1").kill();
      sim.run(5_000);
      assertThat(add(group("a"), 60 * MIB, 0)).isEmpty();

      newStatesHang = true;
      sim.host("n1").start();
      HostLiveness observer = sim.host("n4").api().parts().liveness();
      sim.require(() -> observer.isUp("n1") && !observer.isRestarting("n1"), 9_000, "n1 is open");
      sim.run(1_000);
      sim.host("n1").kill();
      sim.run(5_000);
      assertThat(add(group("b"), 50 * MIB, 0)).contains("n1 allows");

      newStatesHang = false;
      sim.host("n1").start();
      sim.run(15_000);
      // No leader charges this, so only the host's reports can show it.
      sim.await(sim.api("n1").stopReplica("a"));
      sim.run(1_000);
      assertThat(observer.stateOf("n1").bytes()).isZero();
    }

    @Test
    void aQuiescentLeaderFreezesWhenAnotherGroupCrowdsOneOfItsHosts() {
      start(VOLUME);
      if (!sim.leader("a").nodeId().equals("n2")) {
        sim.await(sim.leader("a").host().node("a").transferLeadership("n2"));
      }
      sim.create("small", "n1", "n2", "n3");
      add(group("a"), 60 * MIB, 60 * MIB);
      // So that b cannot make room itself.
      sim.host("n5").volumeBytes(0);
      sim.require(() -> sim.isQuiescent("a") && sim.isQuiescent("small"), 30_000, "quiescence");
      SizedState small = state(sim.leader("small").nodeId(), "small");
      int questions = small.questions();

      add(group("b"), 20 * MIB, 20 * MIB);

      assertThat(state("n1", "a").size()).isEqualTo(new StateBytes(0, 60 * MIB));
      assertThat(state("n1", "b").size().heap()).isEqualTo(20 * MIB);
      assertThat(small.questions()).isEqualTo(questions);
      sim.require(() -> sim.isQuiescent("a"), 30_000, "a becomes quiescent again");
    }

    @Test
    void aHostThatCannotHoldTheFilesIsNotAdded() {
      start(VOLUME, VOLUME, VOLUME, 0);
      add(group("a"), 0, 500 * MIB);
      Member small = sim.host("n1").options().getNodes().get(3);

      assertThat(
              sim.failureOf(
                  sim.host("n1").node("a").changeMembership(new MembershipChange().add(small))))
          .hasMessageContaining("the storage of n4 cannot keep");
    }
  }
}
