package io.vertxraft.scenarios.hosts;

import static io.vertxraft.scenarios.hosts.LifecycleFixture.forceRecovery;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.holders;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.on;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.requireOn;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.start;
import static io.vertxraft.scenarios.hosts.LifecycleFixture.started;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.tools.verification.host.SimHosts;
import io.vertxraft.tools.verification.host.Tally;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The remains of a destroyed or recovered group must not affect its successor of the same id. */
class FormerGroupsTest {
  private boolean failsToStart;

  @Test
  void aPausedLeaderDoesNotClaimTheSuccessorOfItsGroup() {
    SimHosts hosts = started(1, 3);
    hosts.create("g", "n1", "n2", "n3");
    String old = hosts.leader("g").nodeId();
    String[] successors =
        Stream.of("n1", "n2", "n3").filter(id -> !id.equals(old)).toArray(String[]::new);
    hosts.write(old, "g");
    hosts.network().isolate(old);
    hosts.host(old).pause(15_000);
    hosts.await(hosts.api(successors[0]).destroyGroup("g"));
    hosts.await(hosts.api(successors[0]).createGroup("g", on(successors)));
    hosts.write(successors[0], "g");

    hosts.network().healAll();
    hosts.require(() -> !hosts.host(old).isPaused(), 15_000, "the old leader continues");

    requireOn(hosts, "g", successors);
    assertThat(hosts.write(successors[0], "g").count()).isEqualTo(2);
  }

  @Test
  void aReplicaThatMissedManyGenerationsDoesNotPassForTheGroup() {
    SimHosts hosts = started(2, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.host("n3").kill();
    for (int i = 0; i < 9; i++) {
      hosts.await(hosts.api("n1").destroyGroup("g"));
      hosts.create("g", "n1", "n2");
    }
    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.startAll().run(300);

    hosts.await(hosts.api("n3").createGroup("g", on("n1", "n2", "n3")));

    assertThat(holders(hosts, "g")).containsExactly("n1", "n2", "n3");
  }

  @Test
  void theEndOfTheFormerGroupDoesNotDeleteASurvivorThatCannotStart() {
    SimHosts hosts = new SimHosts(3, 3, new RaftHostOptions()).withoutOracles();
    hosts.stateMachines(
        (nodeId, groupId) -> {
          if (failsToStart && nodeId.equals("n1")) {
            throw new IllegalStateException("the database is locked");
          }
          return new Tally(() -> 0);
        });
    start(hosts).create("g", "n1", "n2", "n3");
    hosts.write("n1", "g");
    forceRecovery(hosts, "n1");
    hosts.await(hosts.api("n2").destroyGroup("g"));

    failsToStart = true;
    hosts.startAll().run(5_000);
    failsToStart = false;

    assertThat(holders(hosts, "g")).containsExactly("n1");
    hosts.await(hosts.api("n1").startReplica("g"));
    assertThat(hosts.write("n1", "g").count()).isEqualTo(2);
  }

  @Test
  void aRecoveredGroupIsDestroyedAlthoughAFormerMemberHasReturned() {
    SimHosts hosts = new SimHosts(4, 3, new RaftHostOptions()).withoutOracles();
    start(hosts.tolerate(cause -> true)).create("g", "n1", "n2", "n3");
    hosts.host("n1").kill();
    hosts.host("n2").wipe();
    forceRecovery(hosts, "n3");
    hosts.startAll().run(3_000);

    hosts.await(hosts.api("n2").destroyGroup("g"));

    assertThat(holders(hosts, "g")).doesNotContain("n3");
  }

  @Test
  void aReturningNodeDestroysTheGroupAndNotItsOwnObsoleteReplica() {
    SimHosts hosts = started(5, 3);
    hosts.create("g", "n1", "n2", "n3");
    hosts.host("n3").kill();
    hosts.await(hosts.api("n1").destroyGroup("g"));
    hosts.create("g", "n1", "n2");
    hosts.network().isolate("n3");
    hosts.startAll();

    Future<Void> call = hosts.api("n3").destroyGroup("g");
    hosts.run(500);
    hosts.network().healAll();
    hosts.await(call);

    assertThat(holders(hosts, "g")).isEmpty();
  }
}
