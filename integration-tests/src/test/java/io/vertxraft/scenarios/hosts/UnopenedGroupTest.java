package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.DrainOptions;
import io.vertxraft.DrainReport;
import io.vertxraft.GroupFilter;
import io.vertxraft.GroupInfo;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.tools.verification.host.SimHost;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A group whose replicas have failed before reading their logs, so that no node knows its members.
 */
class UnopenedGroupTest {
  private final SimHosts hosts = new SimHosts(1, 4, new RaftHostOptions()).withoutOracles();
  private boolean isBroken;

  @BeforeEach
  void restartWithABrokenFactory() {
    hosts
        .stateMachines(
            (node, id) -> {
              if (isBroken) {
                throw new IllegalStateException("the model is missing");
              }
              return new Tally(() -> 0);
            })
        .startAll()
        .create("g", "n1", "n2", "n3");
    isBroken = true;
    hosts.hosts().forEach(SimHost::kill);
    hosts.startAll().run(5_000);
  }

  private String writes() {
    GroupInfo group = hosts.await(hosts.api("n4").listGroups(new GroupFilter())).groups().get(0);
    return QuorumSummary.of(group).writes().name();
  }

  private Future<DrainReport> decommissionWhileDown() {
    hosts.host("n3").kill();
    hosts.run(3_000);
    Future<DrainReport> done = hosts.api("n4").decommission(new DrainOptions().setNodeId("n3"));
    hosts.run(15_000);
    assertThat(done.isComplete()).isFalse();
    return done;
  }

  @Test
  void itIsUnavailableUnlessSilentNodesCouldRunIt() {
    assertThat(writes()).isEqualTo("UNAVAILABLE");

    List.of("n2", "n3").forEach(hosts.network()::isolate);
    hosts.run(3_000);

    assertThat(writes()).isEqualTo("UNKNOWN");
  }

  @Test
  void theDecommissionOfANodeThatIsDownWaitsForIt() {
    Future<DrainReport> done = decommissionWhileDown();
    assertThat(hosts.await(hosts.api("n4").status()).operations().get(0).steps())
        .extracting(DrainReport.Step::groupId)
        .containsExactly("g");

    isBroken = false;
    List.of("n1", "n2").forEach(id -> hosts.await(hosts.api(id).startReplica("g")));
    hosts.await(done);

    hosts.host("n3").wipe();
    requireOn(hosts, "g", "n1", "n2", "n4");
  }

  @Test
  void itsForcedDestructionLetsTheDecommissionFinish() {
    Future<DrainReport> done = decommissionWhileDown();

    hosts.await(hosts.api("n4").forceDestroyGroup("g"));

    assertThat(hosts.await(done).finished()).isTrue();
  }
}
