package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.Outcomes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a snapshot records about Java classes does not mislead a release with other classes. */
@SuppressWarnings("deprecation") // the JSON state
class ChangedClassesTest {
  static class Placeholders {
    List<String> first = List.of();
    List<String> second = List.of();
  }

  static class Lists {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
  }

  @Test
  void aReadOnlyInitialValueGivesWayToTheNextInitializer() {
    Lists state =
        TestModel.of(RaftModel.json(Placeholders.class, Placeholders::new))
            .restart()
            .upgradeTo(RaftModel.json(Lists.class, Lists::new).version(1))
            .state();

    state.first.add("a");

    assertThat(state.second).isEmpty();
  }

  static class Orders {
    record Order(List<String> tags) {}

    List<Order> all = List.of(new Order(List.of()), new Order(List.of()));
  }

  static class TaggedOrders {
    record Order(Set<String> tags) {}

    List<Order> all = List.of();
  }

  @Test
  void anImmutableListIsNotSharedOnceItLoadsAsAnotherClass() {
    TaggedOrders state =
        TestModel.of(RaftModel.json(Orders.class, Orders::new))
            .upgradeTo(
                RaftModel.json(TaggedOrders.class, TaggedOrders::new)
                    .version(1)
                    .migrate((from, json) -> json))
            .state();

    state.all.get(0).tags().add("urgent");

    assertThat(state.all.get(1).tags()).isEmpty();
  }

  record Former(int number) {}

  enum FormerLevel {
    HIGH
  }

  static class Untyped {
    Object value;
    final JsonObject tree = new JsonObject();
  }

  private static final RaftModel<Untyped> UNTYPED = RaftModel.json(Untyped.class, Untyped::new);

  /** Loads a snapshot that names classes which no longer exist. */
  private static Untyped afterRenaming(Object value, RaftModel<Untyped> next) {
    var saving = new ModelStateMachine<>(Model.of(UNTYPED), Worker.INLINE);
    saving.state().value = value;
    saving.state().tree.put("level", FormerLevel.HIGH);
    MemorySnapshot saved = new MemorySnapshot(1, 0);
    saving.saveSnapshot(saved.writer()).await();
    MemorySnapshot renamed = new MemorySnapshot(1, 0);
    SnapshotReader files = saved.reader();
    for (String name : files.files()) {
      Buffer content = files.read(name).await();
      if (name.equals("raft-app-model.json")) {
        JsonObject details = content.toJsonObject();
        byte[] graph = Base64.getDecoder().decode(details.getString("graph"));
        String text = new String(graph, StandardCharsets.ISO_8859_1).replace("Former", "Absent");
        graph = text.getBytes(StandardCharsets.ISO_8859_1);
        content = details.put("graph", Base64.getEncoder().encodeToString(graph)).toBuffer();
      }
      renamed.writer().file(name).write(content).await();
    }
    var loading = new ModelStateMachine<>(Model.of(next), Worker.INLINE);
    Outcomes.require(loading.loadSnapshot(renamed.reader()), "the snapshot cannot be loaded");
    return loading.state();
  }

  @Test
  void anUntypedValueOfARenamedClassNeedsAMigration() {
    for (Object value : List.of(new Former(1), FormerLevel.HIGH)) {
      assertThatThrownBy(() -> afterRenaming(value, UNTYPED))
          .hasMessageContainingAll("ChangedClassesTest$Absent", "Untyped.value", "migrate");
      assertThat(afterRenaming(value, UNTYPED.version(1).migrate((from, json) -> json)).value)
          .isNotNull();
    }
  }

  @Test
  void aJsonObjectKeepsTheNameOfARenamedEnum() {
    assertThat(afterRenaming(null, UNTYPED).tree.getString("level")).isEqualTo("HIGH");
  }
}
