package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.impl.host.ShardSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShardCensusTest {
  private static final ShardLayout NEW = new ShardLayout(Phase.NEW, 16, 3);
  private static final ShardCensus.Step CREATE = new ShardCensus.Create();

  private final SortedMap<String, Map<String, String>> peers =
      new TreeMap<>(Map.of("n2", shown(NEW), "n3", shown(NEW)));
  private ShardSet recorded;

  @Test
  void the_first_node_that_is_up_creates_the_shards() {
    assertThat(next("n1", NEW)).isEqualTo(CREATE);
    assertWaits(next("n4", NEW), "n2 is creating");

    recorded = new ShardSet(16, 3, false);
    peers.replaceAll((id, attributes) -> Map.of());
    assertThat(next("n4", NEW)).isEqualTo(CREATE);
  }

  @Test
  void nothing_is_recorded_while_nodes_disagree_or_have_not_answered() {
    peers.put("n3", shown(new ShardLayout(Phase.NEW, 61, 3)));
    assertWaits(next("n1", NEW), "n3 has --shards 61 --replicas 3, but n1 has --shards 16");

    peers.put("n3", shown(new ShardLayout(Phase.NEW, 16, 1)));
    assertWaits(next("n1", NEW), "n3 has --shards 16 --replicas 1");

    peers.put("n3", Map.of());
    assertWaits(next("n1", NEW), "n3 does not answer");
  }

  @Test
  void an_emptied_node_joins_the_store_that_the_registry_or_a_node_knows() {
    ShardLayout cluster = new ShardLayout(Phase.CREATED, 16, 2);
    recorded = new ShardSet(16, 2, true);
    assertThat(next("n1", NEW)).isEqualTo(new ShardCensus.Join(cluster));

    recorded = null;
    peers.put("n2", Map.of());
    peers.put("n5", shown(cluster));
    assertThat(next("n1", NEW)).isEqualTo(new ShardCensus.Join(cluster));
  }

  @Test
  void only_its_own_node_resumes_the_creation_of_an_earlier_release() {
    assertThat(next("n4", NEW.in(Phase.CREATING))).isEqualTo(CREATE);

    peers.put("n3", shown(NEW.in(Phase.CREATING)));
    assertWaits(next("n1", NEW), "n3 is creating");
  }

  @Test
  void a_count_that_differs_from_the_clusters_is_refused() {
    String refusal =
        "--shards is 16, but the cluster has 8 shards, as %s reports; start with --shards 8";
    peers.put("n3", shown(new ShardLayout(Phase.CREATED, 8, 3)));
    assertThat(next("n4", NEW)).isEqualTo(new ShardCensus.Refuse(refusal.replace("%s", "n3")));

    recorded = new ShardSet(8, 3, false);
    assertThat(next("n4", NEW))
        .isEqualTo(new ShardCensus.Refuse(refusal.replace("%s", "its registry")));
  }

  @Test
  void the_advertised_form_is_fixed() {
    assertThat(shown(NEW))
        .containsEntry(
            "kv.layout", "{\"version\":1,\"phase\":\"new\",\"shards\":16,\"replicas\":3}");
  }

  private ShardCensus.Step next(String id, ShardLayout own) {
    return new ShardCensus(id, recorded, peers).next(own);
  }

  private static Map<String, String> shown(ShardLayout layout) {
    return Map.of(ShardCensus.LAYOUT, layout.toJson().encode());
  }

  private static void assertWaits(ShardCensus.Step step, String reason) {
    assertThat(step)
        .isInstanceOfSatisfying(
            ShardCensus.Wait.class, wait -> assertThat(wait.reason()).contains(reason));
  }
}
