package io.vertxraft.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.ext.healthchecks.Status;
import io.vertxraft.ConfigurationStatus;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.PeerContact;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.WitnessStatus;
import io.vertxraft.impl.status.OwnAttributes;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RaftHealthTest {
  private static Status ask(
      Function<RaftNode, Handler<Promise<Status>>> procedure, RaftStatus status) {
    Promise<Status> promise = Promise.promise();
    procedure.apply(new Scripted(status).node()).handle(promise);
    return promise.future().result();
  }

  static Stream<Arguments> situations() {
    return Stream.of(
        Arguments.of("a leader", Scripted.leader(), true, true, "n1 is ready: leader in term 7"),
        Arguments.of(
            "a follower", Scripted.follower(), true, true, "n2 is ready: follower of n1 in term 7"),
        Arguments.of(
            "a leader whose term has no entry yet",
            Scripted.leader().setLeaderReady(false),
            true,
            false,
            "n1 is the leader of term 7, but has not yet applied the term's first entry"),
        Arguments.of(
            "one that recovers",
            Scripted.follower().setRecovering(true),
            true,
            false,
            "n2 is replaying its log: applied index 980 of 990"),
        Arguments.of(
            "an empty one that waits for a leader",
            Scripted.follower()
                .setRecovering(true)
                .setLeaderId(null)
                .setAppliedIndex(0)
                .setCommitIndex(0)
                .setRoleCause(null),
            true,
            false,
            "n2 has no leader: it has just started"),
        Arguments.of(
            "one of a second group",
            Scripted.follower()
                .setLeaderId(null)
                .setAlarms(
                    List.of(
                        new RaftAlarm().setCode(RaftAlarm.SECOND_GROUP).setText("it is fenced"))),
            true,
            false,
            "n2 is not ready: it is fenced"),
        Arguments.of(
            "one that starts",
            Scripted.follower().setState(NodeState.STARTING),
            true,
            false,
            "n2 is starting"),
        Arguments.of(
            "a failed one",
            Scripted.leader().setState(NodeState.FAILED).setFailure("the disk is broken"),
            false,
            false,
            "n1 has failed: the disk is broken"),
        Arguments.of(
            "a closed one",
            Scripted.leader().setState(NodeState.STOPPED),
            false,
            false,
            "n1 was closed"));
  }

  @Test
  void onlyAReadyDataMemberServes() {
    RaftStatus witness = Scripted.follower().setWitness(new WitnessStatus());

    assertThat(ask(RaftHealth::serving, Scripted.follower()).isOk()).isTrue();
    assertThat(ask(RaftHealth::serving, Scripted.follower().setRecovering(true)).isOk()).isFalse();
    assertThat(ask(RaftHealth::readiness, witness).isOk()).isTrue();
    Status serving = ask(RaftHealth::serving, witness);
    assertThat(serving.isOk()).isFalse();
    assertThat(serving.getData().getString("explanation")).startsWith("n2 is a witness");
  }

  @Test
  void aLeadingWitnessCountsAsNoLeader() {
    RaftStatus status =
        Scripted.follower()
            .setMembers(Stream.of("n1=a:1/witness", "n2=b:1", "n3=c:1").map(Member::parse).toList())
            .setLeaderChanging(true);
    assertThat(ask(RaftHealth::serving, status).isOk()).as("during a failover").isTrue();

    status.setRecovering(true).setAppliedIndex(0).setCommitIndex(0);
    Status ready = ask(RaftHealth::readiness, status);

    assertThat(ready.isOk()).isFalse();
    assertThat(ready.getData().getString("leader")).isNull();
    assertThat(ready.getData().getString("explanation")).endsWith("with the witness n1");
  }

  @Test
  void aMemberThatHasLostDataIsReadyOnlyWhenItVotesAgain() {
    RaftAlarm forgot = new RaftAlarm().setCode(RaftAlarm.DISK_FORGOT).setText("it is empty");
    ConfigurationStatus demoted =
        new ConfigurationStatus().setVoters(List.of("n1")).setNextVoters(List.of("n1", "n2"));
    List<Member> members = List.of(Member.parse("n1=a:1"), Member.parse("n2=b:1"));
    RaftStatus learner = Scripted.follower().setMembers(members).setConfiguration(demoted);

    for (RaftStatus status :
        List.of(
            Scripted.follower().setDamage("entries from 12 on"),
            Scripted.follower().setAlarms(List.of(forgot)),
            learner)) {
      assertThat(ask(RaftHealth::liveness, status).isOk()).isTrue();
      Status ready = ask(RaftHealth::readiness, status);
      assertThat(ready.isOk()).isFalse();
      assertThat(ready.getData().getString("explanation")).startsWith("n2 has lost data");
    }
    learner.setConfiguration(demoted.setNextVoters(List.of("n1")));
    assertThat(ask(RaftHealth::readiness, learner).isOk()).isTrue();
  }

  static Stream<Arguments> stops() {
    return Stream.of(
        Arguments.of(
            "a follower whose leader hands over",
            Scripted.follower().setLeaderId(null).setLeaderChanging(true),
            true,
            true,
            "n2 is ready: follower in term 7, no leader"),
        Arguments.of(
            "a leader that has just taken over",
            Scripted.leader().setLeaderReady(false).setLeaderChanging(true),
            true,
            true,
            "n1 is ready: leader in term 7"),
        Arguments.of(
            "one whose peers have stopped",
            Scripted.follower()
                .setLeaderId(null)
                .setLeaderChanging(true)
                .setContacts(
                    List.of(
                        new PeerContact().setNodeId("n1").setTrouble("refused"),
                        new PeerContact().setNodeId("n3").setTrouble("refused"))),
            true,
            false,
            "n2 has no leader: it cannot reach n1 (refused), n3 (refused)"),
        Arguments.of(
            "one that stops",
            Scripted.follower().setAttributes(Map.of(OwnAttributes.STOPPING, "true")),
            true,
            false,
            "n2 is shutting down: use another member"));
  }

  static Stream<Arguments> leaderless() {
    return Stream.of(
        Arguments.of(
            "one without a leader",
            Scripted.follower()
                .setLeaderId(null)
                .setRole(RaftRole.CANDIDATE)
                .setRoleCause("no leader was heard for 1.2 s"),
            true,
            false,
            "n2 has no leader: no leader was heard for 1.2 s"),
        Arguments.of(
            "a restarted one whose connections fail",
            Scripted.follower()
                .setLeaderId(null)
                .setRecovering(true)
                .setCommitIndex(0)
                .setAppliedIndex(0)
                .setContacts(
                    List.of(new PeerContact().setNodeId("n1").setTrouble("it requires TLS"))),
            true,
            false,
            "n2 has no leader: it cannot reach n1 (it requires TLS)"),
        Arguments.of(
            "one that has just begun to listen",
            Scripted.follower().setLeaderId(null),
            true,
            false,
            "n2 has no leader: it has just started"),
        Arguments.of(
            "one that has lost its leader and never campaigns",
            Scripted.follower().setLeaderId(null).setRoleCause("heartbeat from n1"),
            true,
            false,
            "n2 has no leader: no heartbeat within the election timeout"),
        Arguments.of(
            "one that has an alarm because of it",
            Scripted.follower()
                .setLeaderId(null)
                .setAlarms(
                    List.of(
                        new RaftAlarm()
                            .setCode(RaftAlarm.NO_LEADER)
                            .setText("no leader is known: no contact with n1, n3"))),
            true,
            false,
            "n2 is not ready: no leader is known: no contact with n1, n3"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"situations", "stops", "leaderless"})
  void a_member_lives_until_it_fails_and_is_ready_while_it_serves(
      String who, RaftStatus status, boolean lives, boolean ready, String explanation) {
    Status readiness = ask(RaftHealth::readiness, status);

    assertThat(ask(RaftHealth::liveness, status).isOk()).isEqualTo(lives);
    assertThat(readiness.isOk()).isEqualTo(ready);
    assertThat(readiness.getData().getString("explanation")).isEqualTo(explanation);
  }

  @Test
  void the_data_names_the_member_and_its_problem() {
    Status status =
        ask(
            RaftHealth::liveness,
            Scripted.follower()
                .setLeaderId(null)
                .setRole(RaftRole.PRE_CANDIDATE)
                .setDamage("entries from 12 on")
                .setStorageShortage("1 MiB is left")
                .setAlarms(List.of(new RaftAlarm().setCode("NEW").setText("the sun is hot"))));

    assertThat(status.getData().getMap())
        .containsEntry("cluster", "shop")
        .containsEntry("group", "orders")
        .containsEntry("node", "n2")
        .containsEntry("damage", "entries from 12 on")
        .containsEntry("storageShortage", "1 MiB is left")
        .containsEntry("alarms", new JsonArray().add("the sun is hot"))
        .containsEntry("explanation", "n2 is alive: pre-candidate in term 7, no leader")
        .doesNotContainKey("failure");
  }

  @Test
  void an_isolated_member_is_alive_but_not_ready() {
    RaftStatus diverged = Scripted.follower().setReplicaVerdict(ReplicaVerdict.DIVERGED);
    assertThat(ask(RaftHealth::readiness, diverged).isOk()).isTrue();

    diverged.setIsolated(true);

    assertThat(ask(RaftHealth::liveness, diverged).isOk()).isTrue();
    Status ready = ask(RaftHealth::readiness, diverged);
    assertThat(ready.isOk()).isFalse();
    assertThat(ready.getData().getString("explanation")).contains("raftctl replicas repair");
  }

  @Test
  void a_status_that_arrives_after_the_timeout_of_the_check_is_dropped() {
    Promise<Status> timedOut = Promise.promise();
    timedOut.fail("Timeout");

    RaftHealth.readiness(new Scripted(Scripted.follower()).node()).handle(timedOut);

    assertThat(timedOut.future().cause()).hasMessage("Timeout");
  }
}
