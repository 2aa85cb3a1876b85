package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShardCensusTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
  private static final ShardLayout NEW = new ShardLayout(Phase.NEW, 16, 3);
  private static final ShardCensus.Step CREATE = new ShardCensus.Create();

  private final SortedMap<String, Map<String, String>> peers =
      new TreeMap<>(Map.of("n2", shown(NEW), "n3", shown(NEW)));

  @Test
  void only_the_first_initial_member_creates_the_shards() {
    assertThat(next("n1", true, NEW)).isEqualTo(CREATE);
    assertThat(next("n4", true, NEW))
        .isEqualTo(new ShardCensus.Wait("n1 has not created them yet"));
  }

  @Test
  void a_silent_node_prevents_the_creation_and_its_resumption() {
    for (String silent : List.of("n3", "n4")) {
      peers.put(silent, Map.of());

      assertWaits(next("n1", true, NEW), silent + " does not answer");
      assertWaits(next("n1", true, NEW.in(Phase.CREATING)), silent + " does not answer");
      peers.put(silent, shown(NEW));
    }
  }

  @Test
  void an_emptied_node_joins_if_any_node_knows_the_shards() {
    ShardLayout cluster = new ShardLayout(Phase.CREATED, 16, 2);
    peers.put("n2", Map.of());
    peers.put("n5", shown(cluster));

    assertThat(next("n1", true, NEW)).isEqualTo(new ShardCensus.Join(cluster));
    assertThat(next("n1", false, NEW)).isEqualTo(new ShardCensus.Join(cluster));
  }

  @Test
  void bootstrap_never_on_any_initial_member_prevents_the_creation_but_not_its_resumption() {
    assertWaits(next("n1", false, NEW), "--bootstrap is never");
    peers.put("n3", new ShardCensus("n3", MEMBERS, false).attributes(NEW));

    assertWaits(next("n1", true, NEW), "n3 has --bootstrap never");
    assertThat(next("n1", false, NEW.in(Phase.CREATING))).isEqualTo(CREATE);
  }

  @Test
  void new_nodes_that_disagree_wait_for_a_correction() {
    peers.put("n3", shown(new ShardLayout(Phase.NEW, 61, 3)));
    assertWaits(next("n1", true, NEW), "n3 has --shards 61 --replicas 3, but n1 has --shards 16");

    peers.put("n3", shown(new ShardLayout(Phase.NEW, 16, 1)));
    assertWaits(next("n1", true, NEW), "n3 has --shards 16 --replicas 1");

    peers.put("n3", new ShardCensus("n3", List.of("n3"), true).attributes(NEW));
    assertWaits(next("n1", true, NEW), "n3 and n1 differ in --members");
  }

  @Test
  void nothing_is_served_or_created_while_another_node_creates() {
    peers.put("n2", shown(NEW.in(Phase.CREATING)));

    assertWaits(next("n1", true, NEW), "n2 is creating");
  }

  @Test
  void a_count_that_differs_from_the_clusters_is_refused() {
    for (Phase phase : List.of(Phase.CREATING, Phase.CREATED)) {
      peers.put("n3", shown(new ShardLayout(phase, 8, 3)));

      assertThat(next("n4", true, NEW))
          .isEqualTo(
              new ShardCensus.Refuse(
                  "--shards is 16, but the cluster has 8 shards, as n3 reports; start with --shards 8"));
    }
  }

  @Test
  void the_advertised_form_is_fixed() {
    assertThat(shown(NEW))
        .containsEntry(
            "kv.layout", "{\"version\":1,\"phase\":\"new\",\"shards\":16,\"replicas\":3}")
        .containsEntry("kv.members", "a35de6a5-3663-38e5-858d-545b0c84cfae");
  }

  private ShardCensus.Step next(String id, boolean mayBootstrap, ShardLayout own) {
    return new ShardCensus(id, MEMBERS, mayBootstrap).next(own, peers);
  }

  private static Map<String, String> shown(ShardLayout layout) {
    return new ShardCensus("any", MEMBERS, true).attributes(layout);
  }

  private static void assertWaits(ShardCensus.Step step, String reason) {
    assertThat(step)
        .isInstanceOfSatisfying(
            ShardCensus.Wait.class, wait -> assertThat(wait.reason()).contains(reason));
  }
}
