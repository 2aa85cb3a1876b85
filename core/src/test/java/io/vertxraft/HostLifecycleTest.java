package io.vertxraft;

import static io.vertxraft.HostGroup.await;
import static io.vertxraft.tools.harness.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of groups on real event loops. The testkit covers faults in virtual time. */
@Tag("integration")
class HostLifecycleTest {
  @Test
  void aGroupIsCreatedReopenedMovedAndDestroyed() {
    List<String> destroyed = new CopyOnWriteArrayList<>();
    BiFunction<String, String, StateMachine> stateMachines =
        (nodeId, groupId) ->
            new HostGroup.Counter() {
              @Override
              public Future<Void> destroy() {
                destroyed.add(nodeId);
                return Future.succeededFuture();
              }
            };
    try (HostGroup hosts = new HostGroup(4, options -> {}, stateMachines)) {
      hosts.create("g", "n1", "n2", "n3");
      assertThat(hosts.apply("n4", "g", "a")).isEqualTo("1");

      hosts.stop("n1");
      assertThat(hosts.start("n1").replica("g")).isNotNull();
      assertThat(hosts.apply("n1", "g", "b")).isEqualTo("2");

      await(hosts.host("n2").moveReplica("g", "n1", "n4"));
      until("n1 has deleted its replica", () -> destroyed.contains("n1"));
      assertThat(hosts.host("n1").replica("g")).isNull();
      assertThat(hosts.apply("n4", "g", "c")).isEqualTo("3");

      await(hosts.host("n1").destroyGroup("g"));
      until("all replicas are deleted", () -> destroyed.size() == 4);
      assertThat(destroyed).containsExactlyInAnyOrder("n1", "n2", "n3", "n4");
    }
  }

  /** Prints the figures of mass creation; {@code -Dhost.groups=10000} raises their number. */
  @Test
  void concurrentCreationsSucceed() {
    int count = Integer.getInteger("host.groups", 12);
    try (HostGroup hosts = new HostGroup(3)) {
      long start = System.nanoTime();
      await(
          Future.all(
              IntStream.range(0, count)
                  .mapToObj(i -> hosts.hosts().get(i % 3).createGroup("g" + i, new GroupOptions()))
                  .toList()));
      long created = System.nanoTime();
      long elections = 0;
      for (RaftHost host : hosts.hosts()) {
        for (int i = 0; i < count; i++) {
          assertThat(host.replica("g" + i)).isNotNull();
          elections += await(host.replica("g" + i).status()).getElectionsStarted();
        }
      }
      long counted = System.nanoTime();
      hosts.stop("n1");
      long closed = System.nanoTime();
      hosts.start("n1");
      System.out.printf(
          "%d groups: created in %d ms with %d elections; one host closed in %d ms, started in %d ms%n",
          count,
          (created - start) / 1_000_000,
          elections,
          (closed - counted) / 1_000_000,
          (System.nanoTime() - closed) / 1_000_000);
      assertThat(hosts.host("n1").replica("g" + (count - 1))).isNotNull();
    }
  }
}
