package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertxraft.RaftAlarm;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Data that the JSON of a write omits fails the call, and raises an alarm in a group, which keeps
 * running.
 */
class LossesTest {

  static final class User {
    String hash;

    @JsonIgnore
    public String getHash() {
      return hash;
    }
  }

  record Import(User user) implements Write<Void> {}

  record Empty(StateMap<Long, Long> rows) {}

  private static final RaftModel<Empty> USERS = taking(Import.class);

  @RegisterExtension final TestCluster cluster = TestCluster.of(1, USERS);

  private static <W extends Write<Void>> RaftModel<Empty> taking(Class<W> type) {
    return RaftModel.transactional(Empty.class).writeVoid("import", type, (s, w, ctx) -> {});
  }

  private static String alarmOf(RaftModel<?> model) {
    return new ModelStateMachine<>(Model.of(model), Worker.INLINE).reports().loss();
  }

  private static RaftAlarm alarmOf(RaftApp<?> member) {
    return Await.value(
        "the alarm",
        () ->
            member.node().status().await().getAlarms().stream()
                .filter(alarm -> alarm.getCode().equals(RaftAlarm.DATA_NOT_SAVED))
                .findFirst()
                .orElse(null));
  }

  @Test
  void aMemberKeepsRunningWithAnAlarm() {
    RaftApp<?> member = cluster.leader();

    assertThat(alarmOf(member).getText()).startsWith("User.hash is not saved");
    assertThat(RaftAlarm.isCritical(RaftAlarm.DATA_NOT_SAVED)).isFalse();
    member.apply(new Import(new User())).await();
  }

  private static User withHash() {
    User user = new User();
    user.hash = "9f86d0";
    return user;
  }

  @Test
  void aMemberRefusesACallThatWouldLoseAValue() {
    assertThatThrownBy(() -> cluster.leader().apply(new Import(withHash())).await())
        .hasMessageContaining("write 'import' loses data in its JSON: User.hash")
        .hasMessageNotContaining("9f86d0");
  }

  @Test
  void aHandlerCannotEnqueueATaskThatWouldLoseAValue() {
    record Invite() implements Write<Void> {}
    record Welcome(User user) {}
    RaftModel<Empty> model =
        RaftModel.transactional(Empty.class)
            .task("welcome", Welcome.class)
            .writeVoid("invite", Invite.class, (s, w, ctx) -> ctx.enqueue(new Welcome(withHash())));

    assertThatThrownBy(() -> TestModel.of(model).apply(new Invite()))
        .hasStackTraceContaining("task 'welcome' loses data in its JSON: User.hash");
  }

  @Test
  void aHandlerCannotScheduleAWriteThatWouldLoseAValue() {
    record Later() implements Write<Long> {}
    RaftModel<Empty> model =
        RaftModel.transactional(Empty.class)
            .writeVoid("import", Import.class, (s, w, ctx) -> {})
            .write(
                "later",
                Later.class,
                (s, w, ctx) -> ctx.schedule(Duration.ofSeconds(1), new Import(withHash())));

    assertThatThrownBy(() -> TestModel.of(model).apply(new Later()))
        .hasStackTraceContaining("write 'import' loses data in its JSON: User.hash");
  }

  @Test
  void aModelThatEveryMemberRunsIsRefusedUnlessItIsAPredecessor() {
    RaftModel<Empty> managed =
        RaftModel.managed(Empty.class).writeVoid("import", Import.class, (s, w, ctx) -> {});
    RaftModel<String> custom = OwnState.none().writeVoid("import", Import.class, (s, w, ctx) -> {});

    for (RaftModel<?> model : List.of(managed, custom)) {
      assertThatThrownBy(() -> new RaftApp<>(model))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContainingAll("write 'import'", "schedules it", "User.hash is not saved");
    }
    assertThat(TestModel.of(USERS.version(1).after(managed)).state().rows().size()).isZero();
  }

  static final class Ticket {
    UUID id = UUID.randomUUID();

    @JsonIgnore
    public UUID getId() {
      return id;
    }
  }

  @Test
  void aHiddenFieldWithARandomInitialValueIsALoss() {
    record Open(Ticket ticket) implements Write<Void> {}

    assertThatThrownBy(() -> TestModel.of(taking(Open.class)).apply(new Open(new Ticket())))
        .hasMessageContaining("Ticket.id is not saved");
  }

  @Test
  void aWriteThatHidesAFieldFromItsHandlerFails() {
    TestModel<Empty> test = TestModel.of(USERS);
    User user = new User();
    test.apply(new Import(user));
    user.hash = "9f86d0";

    assertThatThrownBy(() -> test.apply(new Import(user)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("write 'import' loses data in its JSON: User.hash")
        .hasMessageNotContaining("9f86d0");
  }

  @Test
  void aReplyMayHideAField() {
    record Find() implements Query<User> {}

    assertThat(alarmOf(Shop.MODEL.query("find", Find.class, (s, q) -> new User()))).isNull();
  }

  /** Keeps its content as the containers of libraries do. */
  abstract static class AbstractBag {
    transient List<String> items = new ArrayList<>();
  }

  static final class Bag extends AbstractBag implements Serializable {
    private static final long serialVersionUID = 1L;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.writeObject(items);
    }
  }

  @Test
  void aClassThatJavaSerializationSavesIsNotDescribedByItsFields() {
    record Bagged(Bag bag) implements Write<Void> {}
    Bag bag = new Bag();
    bag.items.add("ada");

    assertThatThrownBy(() -> TestModel.of(taking(Bagged.class)).apply(new Bagged(bag)))
        .hasMessageContainingAll("AbstractBag.items is not saved", "Jackson module");
    assertThat(alarmOf(taking(Bagged.class))).startsWith("AbstractBag.items is not saved");
  }

  /** Drops its oldest element when it is full. */
  static final class Ring<E> extends AbstractCollection<E> {
    private final int capacity;
    private final transient Deque<E> elements = new ArrayDeque<>();

    Ring() {
      this(32);
    }

    Ring(int capacity) {
      this.capacity = capacity;
    }

    @Override
    public boolean add(E element) {
      if (size() == capacity) {
        elements.remove();
      }
      return elements.add(element);
    }

    @Override
    public Iterator<E> iterator() {
      return elements.iterator();
    }

    @Override
    public int size() {
      return elements.size();
    }
  }

  @Test
  void theCapacityOfALibrarysContainerIsALossUnlessItIsTheDefault() {
    record Recent(Map<String, Ring<String>> names) implements Write<Void> {}
    TestModel<Empty> test = TestModel.of(taking(Recent.class));

    test.apply(new Recent(Map.of("a", new Ring<>())));

    assertThat(alarmOf(taking(Recent.class))).isNull();
    assertThatThrownBy(() -> test.apply(new Recent(Map.of("a", new Ring<>(5)))))
        .hasMessageContaining("Ring.capacity is not saved");
  }

  @JsonIgnoreProperties("length")
  static final class Name {
    final String text;
    final int length;
    final ReentrantLock lock = new ReentrantLock();
    @JsonIgnore int lookups;

    @JsonCreator
    Name(@JsonProperty("text") String text) {
      this.text = text;
      this.length = text == null ? 0 : text.length();
    }

    @JsonIgnore
    Lock getLock() {
      return lock;
    }
  }

  @Test
  void aHiddenFieldThatHoldsNoDataOnlyRaisesTheAlarm() {
    record Names(List<Name> names) implements Write<Void> {}
    Name name = new Name("ada");
    name.lookups++;

    TestModel.of(taking(Names.class)).apply(new Names(List.of(name)));

    assertThat(alarmOf(taking(Names.class)))
        .contains("Name.length", "transient")
        .doesNotContain("lookups");
  }

  static final class Cached implements Serializable {
    private static final long serialVersionUID = 1L;

    final ArrayList<String> names = new ArrayList<>();
    @JsonIgnore String last;
    transient String first;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  @Test
  void aFieldThatIsDeclaredAsDerivedIsNoLoss() {
    record Store(Cached cached) implements Write<Void> {}
    Cached cached = new Cached();
    cached.names.add("ada");
    cached.last = "ada";
    cached.first = "ada";

    TestModel.of(taking(Store.class)).apply(new Store(cached));

    assertThat(alarmOf(taking(Store.class))).isNull();
  }
}
