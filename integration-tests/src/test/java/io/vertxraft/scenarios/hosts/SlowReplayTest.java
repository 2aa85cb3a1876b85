package io.vertxraft.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.QuorumVerdict.Safety;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts whose replicas need a long time to replay their logs. */
class SlowReplayTest {
  private static final long REPLAY_MS = 60_000;
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");

  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions());
  private String leader;
  private List<String> followers;

  @BeforeEach
  void createGroup() {
    hosts.startAll().create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    leader = hosts.leader("g").nodeId();
    followers = VOTERS.stream().filter(id -> !id.equals(leader)).toList();
  }

  private void restartSlowly(List<String> nodes) {
    nodes.forEach(id -> hosts.host(id).kill());
    for (String id : nodes) {
      hosts.host(id).slowReplays(REPLAY_MS);
      hosts.host(id).start();
    }
    hosts.run(REPLAY_MS / 2);
  }

  private GroupInfo listed() {
    return listed("g");
  }

  private GroupInfo listed(String groupId) {
    return hosts.await(hosts.api("n4").listGroups(new GroupFilter())).groups().stream()
        .filter(group -> group.groupId().equals(groupId))
        .findAny()
        .orElseThrow();
  }

  private Map<String, String> attributes(String nodeId) {
    return hosts.await(hosts.api(nodeId).status()).attributes();
  }

  @Test
  void aReplayingReplicaIsNotInSyncUntilItsReplayHasEnded() {
    String slow = followers.get(0);
    restartSlowly(List.of(slow));

    assertThat(listed().inSync()).containsExactlyInAnyOrder(leader, followers.get(1));
    assertThat(listed().state()).isEqualTo(GroupState.DEGRADED);
    assertThat(listed().detail()).isEqualTo("the replica on " + slow + " is replaying its log");
    assertThat(QuorumSummary.of(listed()).without(List.of(leader)).safety())
        .isEqualTo(Safety.UNSAFE);
    assertThat(attributes(slow)).containsEntry(OwnAttributes.RECOVERING, "1");

    hosts.run(REPLAY_MS);

    assertThat(listed().inSync()).containsExactlyElementsOf(VOTERS);
    assertThat(listed().state()).isEqualTo(GroupState.QUIESCENT);
    assertThat(attributes(slow)).doesNotContainKey(OwnAttributes.RECOVERING);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aClosingHostTransfersToTheLoadedReplica(int slow) {
    restartSlowly(List.of(followers.get(slow)));

    hosts.await(hosts.api(leader).close());

    assertThat(hosts.leader("g").nodeId()).isEqualTo(followers.get(1 - slow));
  }

  @Test
  void aMoveKeepsItsSourceUntilTheTargetHasLoaded() {
    restartSlowly(followers);
    hosts.host("n4").slowReplays(5_000);

    hosts.await(hosts.api("n4").moveReplica("g", leader, "n4"));

    assertThat(hosts.leader("g").nodeId()).isEqualTo("n4");
    assertThat(hosts.leader("g").core().isReady()).isTrue();
  }

  @Test
  void aGroupWhoseReplicasAllReplayElectsALeaderAndBecomesReady() {
    restartSlowly(VOTERS);

    assertThat(listed().leaderId()).isNotNull();
    assertThat(listed().inSync()).isEmpty();

    hosts.run(REPLAY_MS);

    assertThat(listed().inSync()).containsExactlyElementsOf(VOTERS);
    assertThat(hosts.write("n4", "g").count()).isEqualTo(2);
  }

  @Test
  void aHostTakesOverNoLeadersForBalanceWhileOneOfItsReplicasReplays() {
    List<String> small = List.of("a", "b", "c", "d", "e", "f");
    small.forEach(id -> hosts.create(id, "n1", "n2", "n3"));
    String slow = followers.get(0);
    hosts.host(slow).kill();
    hosts.run(10_000);
    hosts.host(slow).slowReplays(4 * REPLAY_MS);
    hosts.host(slow).start();

    hosts.run(3 * REPLAY_MS);
    assertThat(listed("a").inSync()).contains(slow);
    assertThat(small).noneMatch(id -> hosts.leader(id).nodeId().equals(slow));

    hosts.run(4 * REPLAY_MS);
    assertThat(small).anyMatch(id -> hosts.leader(id).nodeId().equals(slow));
  }

  @Test
  void aLeaderlessReplicaDelaysItsHostOnlyBriefly() {
    VOTERS.forEach(id -> hosts.host(id).kill());
    hosts.await(hosts.host("n1").start());

    assertThat(attributes("n1")).containsKey(OwnAttributes.RECOVERING);
    hosts.run(2_000);
    assertThat(attributes("n1")).doesNotContainKey(OwnAttributes.RECOVERING);
  }
}
