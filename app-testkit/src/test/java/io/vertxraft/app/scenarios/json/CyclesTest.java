package io.vertxraft.app.scenarios.json;

import static io.vertxraft.app.impl.compat.ModelCapability.FORMAT_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.json.StateJson;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cycles load as cycles, and sharing takes no more time or space than its objects. */
@SuppressWarnings("deprecation") // the JSON state
class CyclesTest {
  sealed interface Item {}

  /** Its hash code uses a field that a load sets late. */
  static final class User implements Item {
    final Set<User> friends = new HashSet<>();
    final Map<String, Item> owns = new TreeMap<>();
    List<Item> fixed = List.of();
    Item[] slots = new Item[1];
    List<Item> roster;
    Team team;
    int id;

    @Override
    public boolean equals(Object other) {
      return other instanceof User user && user.id == id;
    }

    @Override
    public int hashCode() {
      return id + (team == null ? 0 : team.number());
    }
  }

  record Team(int number, Team parent, List<Item> members) implements Item {}

  /** Like a Kotlin class with a nullable and a non-null {@code var} in its constructor. */
  static final class Ticket implements Item {
    User owner;
    Ticket next;

    @JsonCreator
    Ticket(@JsonProperty("owner") User owner, @JsonProperty("next") Ticket next) {
      this.owner = Objects.requireNonNull(owner);
      this.next = next;
    }
  }

  record Commit(int number, List<Commit> parents, List<Long> files) {
    Commit {
      parents = parents == null ? null : List.copyOf(parents);
    }
  }

  static class State {
    User admin;
    final List<Item> items = new ArrayList<>();
    final List<Commit> commits = new ArrayList<>();
    final Map<User, Long> scores = new HashMap<>();
    final Map<String, Long> labels = new TreeMap<>();
    State self;

    User add(int id) {
      User user = new User();
      user.id = id;
      items.add(user);
      return user;
    }
  }

  private static final RaftModel<State> MODEL = RaftModel.json(State.class, State::new);

  private final TestModel<State> model = TestModel.of(MODEL);

  private static RaftModel<State> migrating(UnaryOperator<JsonObject> change) {
    return MODEL.version(1).migrate((from, json) -> change.apply(json));
  }

  private static void generate(State state, Random random) {
    List<Team> teams = new ArrayList<>();
    List<User> users = new ArrayList<>();
    List<Ticket> tickets = new ArrayList<>();
    for (int i = 1 + random.nextInt(12); i > 0; i--) {
      teams.add(new Team(i, teams.isEmpty() ? null : pick(teams, random), new ArrayList<>()));
      users.add(state.add(i));
      users.get(users.size() - 1).team = pick(teams, random);
      tickets.add(new Ticket(pick(users, random), null));
    }
    List<Item> all = Stream.of(teams, users, tickets).<Item>flatMap(List::stream).toList();
    for (int i = random.nextInt(60); i > 0; i--) {
      User user = pick(users, random);
      Item item = pick(all, random);
      switch (random.nextInt(9)) {
        case 0 -> user.friends.add(pick(users, random));
        case 1 -> user.owns.put("k" + i, item);
        case 2 -> user.fixed = List.of(item, user);
        case 3 -> user.slots[0] = item;
        case 4 -> user.roster = random.nextBoolean() ? state.items : user.team.members();
        case 5 -> pick(teams, random).members().add(item);
        case 6 -> pick(tickets, random).next = pick(tickets, random);
        case 7 -> state.items.set(random.nextInt(state.items.size()), item);
        default -> state.admin = user;
      }
    }
    state.self = random.nextInt(5) == 0 ? state : null;
    state.labels.putAll(Map.of("@id", 1L, "@ref", 2L));
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Lists the objects with the positions of their parts, without the library. */
  private static List<String> structure(State root) throws IllegalAccessException {
    List<Object> objects = new ArrayList<>(List.of(root));
    IdentityHashMap<Object, Integer> positions = new IdentityHashMap<>();
    positions.put(root, 0);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < objects.size(); i++) {
      StringBuilder line = new StringBuilder(objects.get(i).getClass().getSimpleName());
      for (Object part : partsOf(objects.get(i))) {
        boolean isValue = part == null || part instanceof Number;
        if (!isValue && positions.putIfAbsent(part, objects.size()) == null) {
          objects.add(part);
        }
        line.append(isValue ? " " + part : " #" + positions.get(part));
      }
      lines.add(line.toString());
    }
    return lines;
  }

  private static Collection<?> partsOf(Object object) throws IllegalAccessException {
    if (object instanceof Set<?> set) {
      return set.stream()
          .filter(set::contains)
          .sorted(Comparator.comparing(user -> ((User) user).id))
          .toList();
    } else if (object instanceof List<?> list) {
      return list;
    } else if (object instanceof Map<?, ?> map) {
      return map.values();
    } else if (object instanceof Object[] array) {
      return Arrays.asList(array);
    }
    List<Object> parts = new ArrayList<>();
    for (Field field : RandomTypes.fieldsOf(object.getClass())) {
      parts.add(field.get(object));
    }
    return parts;
  }

  @Test
  @Tag("integration")
  void aGeneratedGraphKeepsItsStructureAndChecksum() throws Exception {
    RaftModel<State> reordering = migrating(json -> json.put("admin", json.remove("admin")).copy());
    for (int seed = 0; seed < Integer.getInteger("graphs", 150); seed++) {
      TestModel<State> test = TestModel.of(MODEL);
      generate(test.state(), new Random(seed));
      List<String> expected = structure(test.state());
      long checksum = checksum(test.state());

      assertThat(structure(test.restart().state())).as("seed %d", seed).isEqualTo(expected);
      assertThat(checksum(test.state())).as("seed %d", seed).isEqualTo(checksum);
      assertThat(structure(test.upgradeTo(reordering).state()))
          .as("seed %d", seed)
          .isEqualTo(expected);
    }
  }

  private static final StateJson<State> JSON =
      JsonFormat.standard().state(State.class, new State());

  private static long checksum(State state) throws IOException {
    return JSON.checksum(state, 2);
  }

  private static void ring(State state, int size) {
    List<User> users = IntStream.range(0, size).mapToObj(state::add).toList();
    users.forEach(user -> user.slots[0] = users.get((user.id + 1) % size));
    state.admin = users.get(0);
  }

  @Test
  void theChecksumCoversTheTargetOfAReference() throws IOException {
    ring(model.state(), 3);
    long before = checksum(model.state());
    ((User) model.state().items.get(2)).slots[0] = model.state().items.get(1);

    assertThat(checksum(model.state())).isNotEqualTo(before);
  }

  @Test
  void aCycleMayBeLongerThanTheLimitOfNesting() {
    ring(model.state(), 12_000);
    State state = model.restart().state();

    assertThat(((User) state.items.get(11_999)).slots[0]).isSameAs(state.admin);
  }

  @Test
  void aMigrationChangesAnObjectWhereItIsDefined() {
    ring(model.state(), 2);
    State state =
        model
            .upgradeTo(
                migrating(
                    json -> json.put("admin", json.getJsonObject("admin").copy().put("id", 7))))
            .state();

    assertThat(((User) state.items.get(0)).id).isEqualTo(7);
    assertThatThrownBy(() -> model.upgradeTo(migrating(json -> json.putNull("admin"))))
        .hasMessageContaining("keep its definition");
    assertThatThrownBy(
            () ->
                model.upgradeTo(
                    migrating(
                        json -> {
                          json.getJsonArray("items").getJsonObject(0).put("id", 7);
                          return json;
                        })))
        .hasMessageContaining("only where it is defined");
  }

  @Test
  void aKeyWithinACycleIsRefused() {
    ring(model.state(), 2);
    model.state().scores.put(model.state().admin, 1L);

    assertThatThrownBy(model::restart).hasMessageContainingAll("State.scores", "its id as the key");
  }

  @Test
  void referencesWaitUntilTheUpgradeIsFinalized() {
    ModelStateMachine<State> machine = new ModelStateMachine<>(Model.of(MODEL), Worker.INLINE);
    new RecordedCall(1, 0, 1, 0, 1, null, null, List.of()).applyTo(Model.of(MODEL), machine);
    ring(machine.state(), 2);
    assertThat(machine.saveSnapshot(new MemorySnapshot(1, 0).writer()).cause())
        .hasMessageContaining("finalize-upgrade");

    machine.apply(List.of(Command.wakeUp(2, 0).withFormatVersion(2)));
    assertThat(machine.saveSnapshot(new MemorySnapshot(2, 0).writer()).succeeded()).isTrue();
  }

  @Test
  void aHistoryWithMergesTakesLinearSpace() throws Exception {
    List<Commit> commits = model.state().commits;
    List<Long> files = new ArrayList<>(Collections.nCopies(1_000, 7L));
    for (int i = 0; i < 500; i++) {
      commits.add(new Commit(i, commits.subList(Math.max(0, i - 2), i), files));
    }
    List<String> expected = structure(model.state());

    assertThat(JSON.save(model.state(), FORMAT_VERSION).json().bytes()).isLessThan(100_000);
    assertThat(structure(model.restart().upgradeTo(migrating(json -> json)).state()))
        .isEqualTo(expected);
  }

  @Test
  void aListThatAllItsElementsHoldTakesLinearSpace() throws Exception {
    IntStream.range(0, 2_000).forEach(id -> model.state().add(id).roster = model.state().items);
    List<String> expected = structure(model.state());

    assertThat(JSON.save(model.state(), FORMAT_VERSION).json().bytes()).isLessThan(400_000);
    assertThat(structure(model.restart().state())).isEqualTo(expected);
  }

  /** Reports how many items each load has kept. */
  static class Probed extends State {
    static final List<Integer> KEPT = new CopyOnWriteArrayList<>();
    int last;

    @JsonSetter
    void setLast(int value) {
      last = value;
      KEPT.add(items.size());
    }
  }

  @Test
  void aVerificationDropsElementsDespiteCycles() throws IOException {
    StateJson<Probed> json = JsonFormat.standard().state(Probed.class, new Probed());
    Probed state = new Probed();
    IntStream.range(0, 5_000)
        .mapToObj(state::add)
        .filter(user -> user.id % 10 == 0)
        .forEach(user -> user.slots[0] = user);
    json.verify(json.save(state, FORMAT_VERSION));

    assertThat(Collections.max(Probed.KEPT)).isBetween(1, 2_500);
  }
}
