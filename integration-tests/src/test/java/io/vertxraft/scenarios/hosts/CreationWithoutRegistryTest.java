package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.assertRejected;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected.Reason;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.SimHosts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creations in a cluster whose upgrade is not finalized. */
class CreationWithoutRegistryTest extends GroupCreationTest {
  @Override
  SimHosts started(long seed, int size) {
    return start(new SimHosts(seed, size, new RaftHostOptions()).withoutRegistry());
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n3"})
  void anInitialMemberThatIsDownIsNamed(String founder) {
    SimHosts hosts = started(7, 3);
    hosts.host(founder).crash();

    Future<Void> call = hosts.api("n2").createGroup("g", on("n1", "n2", "n3"));
    assertRejected(hosts, call, Reason.NODE_UNAVAILABLE, founder);
    assertThat(holders(hosts, "g")).isEmpty();
  }

  @Test
  void aCreationWhoseCoordinatorIsGoneCanBeDestroyed() {
    SimHosts hosts = started(11, 3);
    hosts.api("n1").createGroup("g", on());
    hosts.require(() -> hosts.host("n2").stores("g"), 1_000, "n2 is prepared");
    hosts.host("n1").crash();

    Future<Void> blocked = hosts.api("n2").createGroup("g", on("n2", "n3"));
    assertRejected(hosts, blocked, Reason.MEMBERSHIP_BUSY, "unfinished creation", "n1");
    hosts.await(hosts.api("n3").destroyGroup("g"));
    hosts.await(hosts.api("n2").createGroup("g", on("n2", "n3")));
    requireOn(hosts, "g", "n2", "n3");
  }

  @Test
  void aCoordinatorThatHadStartedDeletesItsReplicaOfADestroyedCreation() {
    SimHosts hosts = started(11, 3);
    hosts.api("n1").createGroup("g", on());
    hosts.require(() -> hosts.host("n1").stores("g"), 1_000, "n1 has decided");
    hosts.host("n2").crash();
    hosts.host("n3").crash();
    hosts.run(3_000);
    hosts.host("n1").crash();
    hosts.await(Future.all(hosts.host("n2").start(), hosts.host("n3").start()));

    hosts.await(hosts.destroy("n3", "g"));
    assertThat(hosts.host("n1").stores("g")).isTrue();
    hosts.await(hosts.host("n1").start());

    hosts.require(() -> holders(hosts, "g").isEmpty(), 30_000, "n1 has deleted its replica");
    hosts.run(100);
  }
}
