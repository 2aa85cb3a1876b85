package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Consistency;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.RaftAlarm;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftHost;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.quorum.GroupOverview;
import io.vertxraft.impl.status.OwnAttributes;
import io.vertxraft.runtime.host.replica.HostParts;
import io.vertxraft.tools.verification.host.SimHosts;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An empty host n3, whose address the cluster of n1, n2 and n3 knows. Node n4 never runs. */
class EmptyHostTest {
  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions());

  private static List<Member> nodes(int... numbers) {
    return IntStream.of(numbers).mapToObj(i -> new Member("n" + i, "sim", i)).toList();
  }

  @BeforeEach
  void loseTheDiskOfN3() {
    for (String id : List.of("n1", "n2", "n3")) {
      hosts.host(id).options().setNodes(nodes(1, 2, 3));
      hosts.await(hosts.host(id).start());
    }
    hosts.create("g", "n1", "n2", "n3");
    hosts.run(LifecycleFixture.SETTLE_MS);
    hosts.host("n3").wipe();
  }

  private HostParts startListing(int... numbers) {
    if (hosts.host("n3").isUp()) {
      hosts.host("n3").kill();
    }
    hosts.host("n3").options().setNodes(nodes(numbers));
    hosts.await(hosts.host("n3").start());
    hosts.run(30_000);
    return hosts.host("n3").api().parts();
  }

  @Test
  void itJoinsNoClusterWhileItsListedNodesAreSilentAndSaysWhatToList() {
    HostParts empty = startListing(3, 4);

    assertThat(empty.roster().exists()).isFalse();
    assertThat(empty.replicas().size()).isZero();
    assertThat(hosts.await(hosts.api("n3").status()).alarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.REGISTRY_UNAVAILABLE))
        .singleElement()
        .extracting(RaftAlarm::getText)
        .asString()
        .containsPattern("add n([12])=sim:\\1 to its option members");
  }

  @Test
  void theNodesThatItIgnoresAreNotToldThatItIsDown() {
    startListing(3, 4);

    assertThat(hosts.await(hosts.api("n1").status()).alarms())
        .filteredOn(alarm -> alarm.getCode().equals(RaftAlarm.PEER_UNREACHABLE))
        .singleElement()
        .extracting(RaftAlarm::getText)
        .asString()
        .contains("if it is down, start it", "add n1=sim:1 to its option members");
  }

  @Test
  void aloneItFoundsNoSecondClusterAndIsRefilledOnceItListsOneNode() {
    assertThat(startListing(3).roster().exists()).isFalse();
    assertThat(hosts.failureOf(hosts.api("n3").bootstrap(List.of())))
        .hasMessageContaining("of an existing cluster calls this host");
    assertThat(hosts.failureOf(hosts.api("n3").createGroup("h", new GroupOptions())))
        .hasMessageContaining("of an existing cluster calls this host");

    assertThat(startListing(1, 3).liveness().isUp("n2")).isTrue();
    requireOn(hosts, "g", "n1", "n2", "n3");
  }

  @ParameterizedTest
  @EnumSource(
      value = Bootstrap.class,
      names = {"AUTO", "NEVER"})
  void itIsNotReadyWhileItIgnoresItsCluster(Bootstrap bootstrap) {
    hosts.host("n3").options().getGroupDefaults().setBootstrap(bootstrap);

    startListing(3);
    assertThat(hosts.await(hosts.api("n3").status()).attributes().get(OwnAttributes.REFILLING))
        .containsPattern("add n([12])=sim:\\1 to its option members");

    startListing(1, 3);
    assertThat(hosts.await(hosts.api("n3").status()).attributes())
        .doesNotContainKey(OwnAttributes.REFILLING);
  }

  @Test
  void itGivesNoAnswerForTheClusterThatItIgnores() {
    startListing(3);
    RaftHost empty = hosts.api("n3");

    assertThat(hosts.failureOf(empty.group("g").read(Consistency.LOCAL, Buffer.buffer())))
        .hasMessageContaining("to its option members");
    assertThat(hosts.await(empty.listGroups(new GroupFilter())).unreachable())
        .containsAnyOf("n1", "n2");
    assertThat(hosts.await(GroupOverview.of(empty, false)).unreachable()).containsAnyOf("n1", "n2");
    List<Future<?>> calls =
        List.of(
            empty.createGroup("g", new GroupOptions()),
            empty.destroyGroup("g"),
            empty.forceDestroyGroup("g", null),
            empty.moveReplica("g", "n1", "n3"),
            empty.setReplicaCount("g", 1),
            empty.setReadOnly(true),
            empty.finalizeUpgrade(),
            empty.rebuildRegistry(List.of()),
            empty.decommission(),
            empty.undrain("n3"),
            empty.cancelRebalance());
    for (Future<?> call : calls) {
      assertThat(hosts.failureOf(call))
          .hasMessageContaining("to its option members")
          .isInstanceOfSatisfying(
              Rejected.class,
              cause -> assertThat(cause.reason()).isEqualTo(Rejected.Reason.NODE_UNAVAILABLE));
    }
  }

  @Test
  void aCallerCannotClaimAnIdBeforeTheRosterHasGivenItsAddress() {
    hosts.host("n1").kill();
    hosts.host("n2").kill();
    hosts.host("n2").options().setNodes(List.of(new Member("n2", "copy", 2), nodes(3).get(0)));
    hosts.await(hosts.host("n2").start());

    assertThat(startListing(1, 3).nodes().get("n2")).isNull();
  }
}
