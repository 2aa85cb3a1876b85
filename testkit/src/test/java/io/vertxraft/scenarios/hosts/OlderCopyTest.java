package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftHostOptions;
import io.vertxraft.testkit.impl.host.SimHosts;
import io.vertxraft.testkit.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** A host whose disk is rolled back to an older copy. */
class OlderCopyTest {
  // The invariants assume that no deleted replica returns.
  private final SimHosts hosts =
      LifecycleFixture.start(new SimHosts(1, 3, new RaftHostOptions()).withoutOracles());

  @Test
  void theOnlyVoterOfAGroupThatHasMovedSinceIsDeleted() {
    hosts.create("moved", "n1");
    hosts.create("kept", "n1");
    hosts.write("n1", "kept");
    SimDisk.Copy copy = hosts.host("n1").machine().disk().copy();
    hosts.await(hosts.api("n1").moveReplica("moved", "n1", "n2"));
    hosts.write("n2", "moved");
    hosts.host("n1").kill();
    hosts.host("n1").machine().disk().restore(copy);

    hosts.startAll();

    requireOn(hosts, "moved", "n2");
    assertThat(hosts.write("n1", "moved").count()).isEqualTo(2);
    assertThat(hosts.write("n1", "kept").count()).isEqualTo(2);
  }
}
