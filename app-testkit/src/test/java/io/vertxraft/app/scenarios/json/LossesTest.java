package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.RaftAlarm;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.app.testkit.TestCluster;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.AbstractCollection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Data that JSON omits fails a test, and raises an alarm in a group, which keeps running. */
@SuppressWarnings("deprecation") // the JSON state
class LossesTest {
  record Register(String name, String hash) implements Write<Void> {}

  record Count() implements Query<Long> {}

  static final class User {
    String hash;

    @JsonIgnore
    public String getHash() {
      return hash;
    }
  }

  static final class Users {
    final Map<String, User> users = new TreeMap<>();
  }

  private static final RaftModel<Users> USERS =
      RaftModel.json(Users.class, Users::new)
          .writeVoid(
              "register",
              Register.class,
              (s, w, ctx) -> s.users.computeIfAbsent(w.name(), name -> new User()).hash = w.hash())
          .query("count", Count.class, (s, q) -> (long) s.users.size());

  @RegisterExtension final TestCluster cluster = TestCluster.of(1, USERS);

  private static String alarmOf(RaftModel<?> model) {
    return new ModelStateMachine<>(Model.of(model), Worker.INLINE).loss();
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
  void aTestFailsAtTheWriteThatSetsAHiddenField() {
    TestModel<Users> test = TestModel.of(USERS);
    test.apply(new Register("guest", null));

    assertThatThrownBy(() -> test.apply(new Register("ada", "9f86d0")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("write 'register' at log index 2", "User.hash is not saved")
        .hasMessageNotContaining("9f86d0");
  }

  @Test
  void aMemberKeepsRunningWithAnAlarm() {
    RaftApp<?> member = cluster.leader();
    member.apply(new Register("ada", "9f86d0")).await();

    assertThat(alarmOf(member).getText()).startsWith("User.hash is not saved");
    assertThat(RaftAlarm.isCritical(RaftAlarm.DATA_NOT_SAVED)).isFalse();

    member.node().snapshot().await();
    RaftApp<?> restarted = cluster.restart(member.node().nodeId());
    assertThat(restarted.read(new Count()).await()).isEqualTo(1);
    assertThat(alarmOf(restarted).getText()).startsWith("User.hash is not saved");
  }

  @Test
  void aWriteThatHidesAFieldFromItsHandlerFails() {
    record Import(User user) implements Write<Void> {}
    RaftModel<Shop> model = Shop.MODEL.writeVoid("import", Import.class, (s, w, ctx) -> {});
    TestModel<Shop> test = TestModel.of(model);
    User user = new User();
    test.apply(new Import(user));
    user.hash = "9f86d0";

    assertThatThrownBy(() -> test.apply(new Import(user)))
        .hasMessageContaining("write 'import' loses data in its JSON: User.hash");
    assertThat(alarmOf(model)).startsWith("User.hash is not saved");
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

  static final class Bagged {
    final Bag bag = new Bag();
  }

  @Test
  void aClassThatJavaSerializationSavesIsNotDescribedByItsFields() {
    RaftModel<Bagged> model =
        RaftModel.json(Bagged.class, Bagged::new)
            .writeVoid("register", Register.class, (s, w, ctx) -> s.bag.items.add(w.name()));

    assertThatThrownBy(() -> TestModel.of(model).apply(new Register("ada", null)))
        .hasMessageContainingAll("AbstractBag.items is not saved", "Jackson module");
    assertThat(alarmOf(model)).startsWith("AbstractBag.items is not saved");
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

  static final class Recent {
    final Ring<String> names = new Ring<>(5);
  }

  static final class RecentByName {
    final Map<String, Ring<String>> hashes = new TreeMap<>();
  }

  @Test
  void theCapacityOfALibrarysContainerIsALossUnlessItIsTheDefault() {
    assertThat(alarmOf(RaftModel.json(Recent.class, Recent::new)))
        .startsWith("Ring.capacity is not saved");

    RaftModel<RecentByName> model =
        RaftModel.json(RecentByName.class, RecentByName::new)
            .writeVoid(
                "register",
                Register.class,
                (s, w, ctx) ->
                    s.hashes.put(w.name(), w.hash() == null ? new Ring<>() : new Ring<>(5)));
    TestModel<RecentByName> test = TestModel.of(model);
    test.apply(new Register("guest", null));

    assertThat(alarmOf(model)).isNull();
    assertThatThrownBy(() -> test.apply(new Register("ada", "9f86d0")))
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

  static final class Names {
    final List<Name> names = new ArrayList<>();
  }

  @Test
  void aHiddenFieldThatHoldsNoDataOnlyRaisesTheAlarm() {
    RaftModel<Names> model =
        RaftModel.json(Names.class, Names::new)
            .writeVoid(
                "register",
                Register.class,
                (s, w, ctx) -> {
                  s.names.add(new Name(w.name()));
                  s.names.get(0).lookups++;
                });

    TestModel.of(model).apply(new Register("ada", null));

    assertThat(alarmOf(model)).contains("Name.length", "transient").doesNotContain("lookups");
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
    RaftModel<Cached> model =
        RaftModel.json(Cached.class, Cached::new)
            .writeVoid(
                "register",
                Register.class,
                (s, w, ctx) -> {
                  s.names.add(w.name());
                  s.last = w.name();
                  s.first = s.names.get(0);
                });

    TestModel.of(model).apply(new Register("ada", null));

    assertThat(alarmOf(model)).isNull();
  }

  static final class Visits {
    final Map<String, Long> byName = new HashMap<>();
  }

  private static final RaftModel<Visits> VISITS =
      RaftModel.json(Visits.class, Visits::new)
          .writeVoid(
              "visit",
              Register.class,
              (s, w, ctx) -> {
                if (w.hash() == null || s.byName.merge(w.name(), 1L, Long::sum) > 1) {
                  throw new CommandRefusedException("DENIED", "the visit is denied");
                }
              });

  @Test
  void aTestWarnsOnceOfAChangeBeforeARefusal() {
    TestModel<Visits> test = TestModel.of(VISITS);
    test.apply(new Register("ada", "9f86d0"));

    try (Warnings warnings = new Warnings()) {
      for (String hash : Arrays.asList(null, "9f86d0", "9f86d0")) {
        assertThatThrownBy(() -> test.apply(new Register("ada", hash)))
            .isInstanceOf(CommandRefusedException.class);
      }

      assertThat(warnings.containing("write 'visit'"))
          .singleElement()
          .asString()
          .contains("log index 3 was refused after it had changed Visits.byName");
    }
  }

  static final class Before {
    record Agent(String name) {
      static final Agent NOBODY = new Agent("");
    }

    final Map<String, Agent> tickets = new TreeMap<>();
  }

  static final class After {
    record Agent(String name) {
      static final Agent UNASSIGNED = new Agent("");
    }

    final Map<String, Agent> tickets = new TreeMap<>();
  }

  private static final RaftModel<Before> BEFORE =
      RaftModel.json(Before.class, Before::new)
          .writeVoid(
              "open", Register.class, (s, w, ctx) -> s.tickets.put(w.name(), Before.Agent.NOBODY));

  private static final RaftModel<After> AFTER =
      RaftModel.json(After.class, After::new)
          .writeVoid(
              "open",
              Register.class,
              (s, w, ctx) -> s.tickets.put(w.name(), After.Agent.UNASSIGNED));

  @Test
  void theReleaseCheckNamesARenamedConstant() {
    TestModel<Before> test = TestModel.of(BEFORE);
    test.apply(new Register("t1", null));

    assertThat(test.release().check(BEFORE).isUpgradeSafe()).isTrue();
    assertThat(test.release().check(AFTER).isUpgradeSafe()).isFalse();
    assertThat(test.release().check(AFTER).toString()).contains("the constant NOBODY");
  }

  @Test
  void aMemberThatLoadsARenamedConstantRaisesTheAlarm() {
    String id = cluster.leader().node().nodeId();
    RaftApp<?> before = cluster.restart(id, BEFORE);
    before.apply(new Register("t1", null)).await();
    before.node().snapshot().await();

    assertThat(alarmOf(cluster.restart(id, AFTER)).getText()).contains("the constant NOBODY");
  }
}
