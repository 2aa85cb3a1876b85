package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A loaded state behaves like the saved one, or it is rejected with the property's name. */
class StateFidelityTest {
  record Job(int id, JsonObject payload) {}

  record Submit(Job job) implements Write<String> {}

  record Next() implements Query<Long> {}

  record Id(int id) {}

  static class Jobs {
    final JsonObject settings = new JsonObject();
    final Set<Job> running = new HashSet<>();
    final Map<String, Queue<Long>> byTopic = new TreeMap<>();
    final Queue<Long> urgent = new PriorityQueue<>();
    final Queue<Long> waiting = new ArrayDeque<>();
  }

  static class RecentlyUsed {
    final Map<String, Long> replies = new LinkedHashMap<>(16, 0.75f, true);
  }

  static class Bounded {
    @SuppressWarnings("serial")
    final Map<String, Long> replies =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > 100;
          }
        };
  }

  private static final RaftModel<Jobs> MODEL =
      RaftModel.json(Jobs.class, Jobs::new)
          .write("submit", Submit.class, (jobs, submit, ctx) -> submit.job().payload().encode())
          .query("next", Next.class, (jobs, next) -> jobs.waiting.poll());

  private final TestModel<Jobs> jobs = TestModel.of(MODEL);

  private static JsonObject unsorted() {
    JsonObject inner = new JsonObject().put("y", 1).put("b", 2.5);
    return new JsonObject().put("z", inner).put("a", new JsonArray().add(inner.copy()));
  }

  @Test
  void aJsonObjectKeepsTheOrderOfItsKeys() {
    String expected = unsorted().encode();
    jobs.state().settings.mergeIn(unsorted());

    assertThat(jobs.apply(new Submit(new Job(1, unsorted())))).isEqualTo(expected);
    assertThat(jobs.restart().state().settings.encode()).isEqualTo(expected);
    TestModel<Jobs> migrated = jobs.upgradeTo(MODEL.version(1).migrate((from, json) -> json));
    assertThat(migrated.state().settings.encode()).isEqualTo(expected);
  }

  @Test
  void aSetMayHoldJsonObjects() {
    Set<Job> running = Set.of(new Job(1, unsorted()), new Job(2, unsorted()));
    jobs.state().running.addAll(running);

    assertThat(jobs.restart().state().running).extracting(Job::id).containsOnly(1, 2);
  }

  @Test
  void aPriorityQueueMustBeLoadedAsOne() {
    jobs.state().urgent.addAll(List.of(5L, 7L));
    jobs.restart().state().urgent.add(1L);
    assertThat(jobs.state().urgent.peek()).isEqualTo(1);

    jobs.state().byTopic.put("mail", new PriorityQueue<>());
    assertThatThrownBy(jobs::restart)
        .hasMessageContainingAll("Jobs.byTopic", "declare it as PriorityQueue");
  }

  @Test
  void aCacheWhosePolicyWouldBeLostIsRejectedWhenTheModelIsBuilt() {
    assertThatThrownBy(() -> RaftModel.json(RecentlyUsed.class, RecentlyUsed::new))
        .hasMessageContainingAll("RecentlyUsed.replies", "access order");
    assertThatThrownBy(() -> RaftModel.json(Bounded.class, Bounded::new))
        .hasMessageContainingAll("Bounded.replies", "subclass of LinkedHashMap");
  }

  @Test
  void anOlderReaderIgnoresTheFieldsThatAnEventHasGained() {
    Buffer newer =
        Model.of(MODEL.event("job", Job.class))
            .tagged(Kind.EVENT, "job")
            .encode(new Job(7, unsorted()));

    assertThat(Model.of(MODEL.event("job", Id.class)).tagged(Kind.EVENT, "job").decode(newer))
        .isEqualTo(new Id(7));
  }

  @Test
  void aQueryThatChangesTheStateFailsItsTest() {
    assertThat(jobs.read(new Next())).isNull();
    jobs.state().waiting.add(1L);

    assertThatThrownBy(() -> jobs.read(new Next()))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("query 'next'", "changed the state");
  }
}
