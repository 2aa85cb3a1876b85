package io.vertxraft.app.scenarios.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.WriteHandler;
import io.vertxraft.app.testkit.ModelRelease;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.UpgradeReport;
import io.vertxraft.app.testkit.impl.RecordedCall;
import io.vertxraft.impl.rows.RowIndex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the release check reports on transactional releases, and what it advises. */
class ReleaseCheckTest {
  record Add(long id) implements Write<String> {}

  record Expire() implements Write<Void> {}

  record Find(String email) implements Query<Long> {}

  record User(String mail, String email, String nick) {
    User {
      Objects.requireNonNull(mail, "mail");
    }
  }

  record Full(
      StateMap<Long, User> users,
      StateMap<String, Long> ids,
      @Index(of = "users", by = "email") StateIndex<Long, User> byEmail) {}

  record Brief(String email, String nick) {}

  record Reduced(
      StateMap<Long, Brief> users,
      @Index(
              of = "users",
              by = {"email", "nick"})
          StateIndex<Long, Brief> byEmailAndNick) {}

  record WithoutIds(StateMap<Long, User> users) {}

  private static final RaftModel<Reduced> REDUCED =
      RaftModel.transactional(Reduced.class)
          .discard(Brief.class, "mail")
          .discard(Reduced.class, "ids")
          .write("add", Add.class, (s, w, ctx) -> null);

  private static final RaftModel<WithoutIds> WITHOUT_IDS =
      RaftModel.transactional(WithoutIds.class).discard(WithoutIds.class, "ids");

  @TempDir Path directory;

  /** Loads a release without the facts that earlier libraries do not record. */
  static ModelRelease ofEarlierLibrary(Path file) {
    return edited(withoutUses(file), json -> assertThat(json.remove("facts")).isNotNull());
  }

  /** Removes what a library without {@code retire} does not record. */
  private static Path withoutUses(Path file) {
    edited(
        file,
        json -> {
          JsonObject files = json.getJsonObject("snapshot");
          JsonObject index = RecordedCall.bytes(files.getString(RowIndex.FILE)).toJsonObject();
          index.getJsonObject("types").fieldNames().removeIf(path -> path.startsWith(".(use"));
          files.put(RowIndex.FILE, RecordedCall.text(index.toBuffer()));
        });
    return file;
  }

  private static ModelRelease edited(Path file, Consumer<JsonObject> edit) {
    try {
      JsonObject json = new JsonObject(Files.readString(file));
      edit.accept(json);
      return ModelRelease.load(Files.writeString(file, json.encode()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ModelRelease withoutUses(ModelRelease release) {
    release.save(directory.resolve("release.json"));
    return ModelRelease.load(withoutUses(directory.resolve("release.json")));
  }

  private ModelRelease ofEarlierLibrary(ModelRelease release) {
    release.save(directory.resolve("release.json"));
    return ofEarlierLibrary(directory.resolve("release.json"));
  }

  private static RaftModel<Full> adding(WriteHandler<Full, Add, String> handler) {
    return RaftModel.transactional(Full.class).write("add", Add.class, handler);
  }

  private static ModelRelease afterOneAdd(RaftModel<?> model) {
    TestModel<?> test = TestModel.of(model);
    test.apply(new Add(1));
    return test.release();
  }

  private static String add(Full state, Add write, WriteContext ctx) {
    state.users().put(write.id(), new User("a", "a", null));
    state.ids().put("a", write.id());
    ctx.schedule(Duration.ofSeconds(1), new Expire());
    return null;
  }

  private static ModelRelease full() {
    TestModel<Full> test =
        TestModel.of(
            adding(ReleaseCheckTest::add)
                .writeVoid("expire", Expire.class, (s, w, ctx) -> {})
                .query("find", Find.class, (s, q) -> s.ids().get(q.email())));
    test.apply(new Add(1));
    test.advance(Duration.ofMinutes(1)).read(new Find("nobody"));
    return test.release();
  }

  private static List<String> names(List<String> problems) {
    return problems.stream().map(each -> each.replaceAll(".* \\[(.*)]$", "$1")).toList();
  }

  @Test
  void listsEveryProblemWithTheReleaseToPutInBetween() {
    UpgradeReport report = full().check(REDUCED);

    assertThat(names(report.upgradeProblems()))
        .containsExactly(
            "state",
            "use of state.ids",
            "use of state.users[*].mail",
            "timers of write 'expire'",
            "index byEmailAndNick");
    assertThat(report.upgradeProblems()).allMatch(each -> each.contains("first deploy a release"));
    assertThat(report.rollbackProblems())
        .satisfiesExactly(
            map -> assertThat(map).contains("reads .ids in query 'find'"),
            component -> assertThat(component).contains("whose constructor accepts null"));
  }

  @Test
  void aDiscardNeedsTheStatementOfTheRecordedReleaseAndNoEvidence() {
    RaftModel<Full> idle = adding((s, w, ctx) -> null).query("find", Find.class, (s, q) -> 1L);

    assertThat(afterOneAdd(idle).check(WITHOUT_IDS).upgradeProblems())
        .anyMatch(problem -> problem.contains("declares retire(WithoutIds.class, \"ids\")"));
    afterOneAdd(idle.retire(Full.class, "ids"))
        .check(WITHOUT_IDS.write("add", Add.class, (s, w, ctx) -> null))
        .assertSafe();
  }

  @Test
  void aRecordedCallRefutesAFalseStatement() {
    RaftModel<Full> reading = adding((s, w, ctx) -> "" + s.ids().get("a"));

    assertThat(afterOneAdd(reading.retire(Full.class, "ids")).check(WITHOUT_IDS).upgradeProblems())
        .singleElement()
        .asString()
        .contains("reads .ids in write 'add'");
  }

  @Test
  void theFormatOfTheFactsIsStable() throws IOException {
    Path golden = Path.of("src/test/resources/format-1/transactional-release.json");
    Path saved = directory.resolve("release.json");
    full().save(saved);

    assertThat(ModelRelease.load(golden).check(REDUCED))
        .isEqualTo(withoutUses(full()).check(REDUCED));
    assertThat(new JsonObject(Files.readString(saved)).getJsonObject("facts"))
        .isEqualTo(new JsonObject(Files.readString(golden)).getJsonObject("facts"));
  }

  @Test
  void saysWhatTheRecordOfAnEarlierLibraryCannotShow() {
    UpgradeReport report = ofEarlierLibrary(full()).check(REDUCED);

    assertThat(report.upgradeProblems())
        .hasSize(4)
        .allMatch(each -> each.contains("record that release again with this library"));
    report
        .accept("use of state.ids")
        .accept("use of state.users[*].mail")
        .accept("timers of write 'expire'")
        .accept("index byEmailAndNick")
        .assertSafe();
    ofEarlierLibrary(full())
        .check(adding(ReleaseCheckTest::add).writeVoid("expire", Expire.class, (s, w, ctx) -> {}))
        .assertSafe();
  }

  @Test
  void aMapThatIsOnlyMaintainedCanGo() {
    RaftModel<Full> counting =
        adding(
            (s, w, ctx) -> {
              s.ids().put("a", s.ids().getOrDefault("a", 0L) + 1);
              return null;
            });

    afterOneAdd(counting.retire(Full.class, "ids")).check(WITHOUT_IDS).assertSafe();
    assertThat(withoutUses(afterOneAdd(counting)).check(WITHOUT_IDS).assertSafe().changes())
        .anyMatch(notice -> notice.contains("the record is from a library without retire"));
    for (RaftModel<?> next : List.of(WITHOUT_IDS, RaftModel.transactional(WithoutIds.class))) {
      assertThat(afterOneAdd(counting).check(next).rollbackProblems())
          .singleElement()
          .asString()
          .contains("has not retired .ids");
    }
  }

  @Test
  void aWriteDependsOnAMapThatChangesItsReplyOrItsRows() {
    RaftModel<Full> replying = adding((s, w, ctx) -> "" + s.ids().merge("a", 1L, Long::sum));
    RaftModel<Full> numbering =
        adding(
            (s, w, ctx) -> {
              s.users().put(s.ids().merge("last", 1L, Long::sum), new User("a", "a", "a"));
              return null;
            });

    for (RaftModel<Full> model : List.of(replying, numbering)) {
      assertThat(afterOneAdd(model).check(WITHOUT_IDS).rollbackProblems())
          .singleElement()
          .asString()
          .contains("reads .ids in write 'add'");
    }
  }

  @Test
  void objectsToAReleaseThatKeepsAMapButNoLongerWritesIt() {
    RaftModel<Full> next =
        adding(
                (s, w, ctx) -> {
                  s.users().put(w.id(), new User("a", "a", null));
                  return null;
                })
            .writeVoid("expire", Expire.class, (s, w, ctx) -> {});

    assertThat(names(full().check(next).rollbackProblems())).containsExactly("use of state.ids");
  }

  @Test
  void anIncompleteRecordWithoutStatementsAllowsNoRemoval() {
    RaftModel<Full> idle = adding((s, w, ctx) -> null);

    for (RaftModel<Full> model :
        List.of(
            idle.query("find", Find.class, (s, q) -> 1L),
            idle.onSessionEnd((s, ctx) -> {}),
            adding((s, w, ctx) -> "" + UUID.randomUUID()))) {
      assertThat(withoutUses(afterOneAdd(model)).check(WITHOUT_IDS).rollbackProblems())
          .singleElement()
          .asString()
          .contains("the record does not state", "[use of state.ids]");
    }
  }

  @Test
  void objectsToANameThatTheRecordedReleaseDiscards() {
    ModelRelease release = afterOneAdd(REDUCED);

    for (ModelRelease each : List.of(release, ofEarlierLibrary(release))) {
      UpgradeReport report = each.check(adding((s, w, ctx) -> null));
      assertThat(names(report.rollbackProblems()))
          .containsExactly("discard of state.ids", "discard of state.users[*].mail");
      assertThat(names(report.upgradeProblems())).contains("constructor of state.users[*].mail");
    }
  }

  @Test
  void readsAndJudgesASingleValueLikeAMap() {
    record Counted(StateMap<Long, User> users, StateValue<Long> ids) {}
    RaftModel<Counted> model =
        RaftModel.transactional(Counted.class)
            .write("add", Add.class, (s, w, ctx) -> "" + s.ids().merge(1L, Long::sum));

    afterOneAdd(model).check(model).assertSafe();
    assertThat(names(afterOneAdd(model).check(WITHOUT_IDS).rollbackProblems()))
        .containsExactly("use of state.ids");
  }

  @Test
  void objectsToADroppedDiscardUntilTheDeletionIsStated() {
    UpgradeReport report =
        TestModel.of(WITHOUT_IDS).release().check(RaftModel.transactional(WithoutIds.class));

    assertThat(report.upgradeProblems())
        .singleElement()
        .asString()
        .contains("drops the discard of .ids");
    report.accept("discard of state.ids").assertSafe();
  }

  enum Status {
    ACTIVE,
    FROZEN
  }

  record Limits(Status status) {}

  record Card(
      Status status, long limit, Instant expiry, Set<Status> marks, Limits limits, long unread) {}

  record Cards(StateMap<Long, Card> cards) {}

  @Test
  void findsAUseThatTheRecordedValuesDoNotShow() {
    record Blank() {}
    record Blanks(StateMap<Long, Blank> cards) {}
    Instant later = Instant.ofEpochSecond(9);
    Card valid =
        new Card(Status.ACTIVE, 5, later, Set.of(Status.ACTIVE), new Limits(Status.ACTIVE), 1);
    RaftModel<Cards> recorded =
        Stream.of(Card.class.getRecordComponents())
            .reduce(
                RaftModel.transactional(Cards.class),
                (model, each) -> model.retire(Card.class, each.getName()),
                (one, other) -> one)
            .write(
                "add",
                Add.class,
                (s, w, ctx) -> {
                  s.cards().put(w.id(), valid);
                  Card card = s.cards().get(w.id());
                  boolean isDenied =
                      card.status() == Status.FROZEN
                          || (card.limit() > 0 && card.limit() < 3)
                          || (card.expiry() != null && card.expiry().isBefore(Instant.EPOCH))
                          || (card.marks() != null && card.marks().contains(Status.FROZEN))
                          || new Limits(Status.FROZEN).equals(card.limits());
                  return isDenied ? "denied" : "paid";
                });

    assertThat(
            names(
                afterOneAdd(recorded)
                    .check(RaftModel.transactional(Blanks.class))
                    .rollbackProblems()))
        .containsExactlyElementsOf(
            Stream.of("expiry", "limit", "limits", "marks", "status")
                .map(name -> "use of state.cards[*]." + name)
                .toList());
  }

  @Test
  void objectsToRemovingAComponentOfASetElement() {
    record Tag(String name, String color) {}
    record Tagged(StateValue<Set<Tag>> tags) {}
    record Name(String name) {}
    record Named(StateValue<Set<Name>> tags) {}
    RaftModel<Tagged> recorded =
        RaftModel.transactional(Tagged.class)
            .write(
                "add",
                Add.class,
                (s, w, ctx) -> {
                  s.tags().set(Set.of(new Tag("sale", "red")));
                  return null;
                });

    assertThat(
            afterOneAdd(recorded)
                .check(RaftModel.transactional(Named.class).discard(Name.class, "color"))
                .rollbackProblems())
        .singleElement()
        .asString()
        .contains("distinguishes the keys or set elements");
  }

  @Test
  void aNewComponentThatOnlyNewLogicReadsTakesOneRelease() {
    record Login(String name) {}
    record Logins(StateMap<Long, Login> logins) {}
    record Counted(String name, int attempts) {}
    record Attempts(StateMap<Long, Counted> logins) {}
    RaftModel<Logins> recorded =
        RaftModel.transactional(Logins.class)
            .write(
                "add",
                Add.class,
                (s, w, ctx) -> s.logins().update(w.id(), old -> new Login("a")).name());
    RaftModel<Attempts> next =
        RaftModel.transactional(Attempts.class)
            .write(
                "add",
                Add.class,
                (s, w, ctx) -> {
                  Counted login =
                      s.logins()
                          .update(
                              w.id(),
                              old -> new Counted("a", old == null ? 1 : old.attempts() + 1));
                  return login.attempts() > 1 ? "locked" : login.name();
                });

    afterOneAdd(recorded).check(next).assertSafe();
  }

  @Test
  void aCounterThatOneWriteReadsAndRaisesIsInUse() {
    RaftModel<Full> limited =
        adding((s, w, ctx) -> s.ids().merge("a", 1L, Long::sum) > 3 ? "locked" : "in");

    assertThat(names(afterOneAdd(limited).check(WITHOUT_IDS).rollbackProblems()))
        .containsExactly("use of state.ids");
  }

  @Test
  void judgesTheTimersOfEachWriteOnTheirOwn() {
    record Remind() implements Write<Void> {}
    Function<Boolean, RaftModel<Full>> model =
        cleans ->
            adding(
                    (s, w, ctx) -> {
                      ctx.schedule(Duration.ofMillis(1), new Remind());
                      return add(s, w, ctx);
                    })
                .writeVoid("remind", Remind.class, (s, w, ctx) -> s.ids().put("a", 1L))
                .writeVoid(
                    "expire",
                    Expire.class,
                    (s, w, ctx) -> {
                      s.users().clear();
                      if (cleans) {
                        s.ids().clear();
                      }
                    });

    assertThat(
            afterOneAdd(model.apply(true).query("find", Find.class, (s, q) -> 1L))
                .check(model.apply(false))
                .rollbackProblems())
        .singleElement()
        .asString()
        .contains("no longer maintains .ids in write 'expire'");
  }

  @Test
  void anUnchangedModelWithRandomResultsIsSafe() {
    RaftModel<Full> model =
        adding((s, w, ctx) -> add(s, w, ctx) + UUID.randomUUID())
            .writeVoid("expire", Expire.class, (s, w, ctx) -> {});

    assertThat(afterOneAdd(model).check(model).assertSafe().changes())
        .singleElement()
        .asString()
        .contains("could not establish", "write 'add' has other results");
  }

  @Test
  void saysThatCallersMustStopSendingARemovedCall() {
    assertThat(
            afterOneAdd(adding((s, w, ctx) -> null))
                .check(RaftModel.transactional(Full.class))
                .changes())
        .contains("notice: this release rejects write 'add', so first stop sending it");
  }
}
