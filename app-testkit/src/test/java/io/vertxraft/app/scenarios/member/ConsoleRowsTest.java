package io.vertxraft.app.scenarios.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Bootstrap;
import io.vertxraft.GroupOptions;
import io.vertxraft.Member;
import io.vertxraft.app.AppConsoleOptions;
import io.vertxraft.app.AppGroups;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftApp;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.Shop;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.impl.context.PausingClock;
import io.vertxraft.testkit.LocalNetwork;
import io.vertxraft.testkit.MemoryStorage;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator browses and corrects rows, and runs calls, through the console's API. */
@Tag("integration")
class ConsoleRowsTest {
  record User(String email, long points, boolean admin) {
    User {
      if (!email.contains("@")) {
        throw new IllegalArgumentException("an address needs an @");
      }
    }
  }

  record Visit(String user, LocalDate day) {}

  record State(
      StateMap<String, User> users,
      StateMap<Visit, Integer> visits,
      StateValue<String> motto,
      @Index(of = "users", by = "email", unique = true, ignoreCase = true)
          StateIndex<String, User> byEmail) {}

  record Register(String name, long points) implements Write<Integer> {}

  record Find(String email) implements Query<User> {}

  static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .write(
              "register",
              Register.class,
              (s, w, ctx) -> {
                s.users().put(w.name(), new User(w.name() + "@example.org", w.points(), false));
                s.visits().put(new Visit(w.name(), LocalDate.of(2030, 1, 31)), 1);
                return s.users().size();
              })
          .query("find", Find.class, (s, q) -> s.byEmail().find(q.email()));

  /** The next release, which adds a component and a container. */
  interface Next {
    record User(String email, long points, boolean admin, String phone) {}

    record State(
        StateMap<String, User> users,
        StateMap<Visit, Integer> visits,
        StateValue<String> motto,
        StateMap<Long, String> notes) {}

    record Fill() implements Write<Void> {}

    RaftModel<State> MODEL =
        RaftModel.transactional(State.class)
            .writeVoid(
                "fill",
                Fill.class,
                (s, w, ctx) -> {
                  s.users().put("ada", new User("ada@example.org", 1, false, "555"));
                  s.users().put("bad", new User("no address", 1, false, null));
                  s.notes().put(7L, "seven");
                });
  }

  /** Two releases of a row with a list, whose elements gain a note. */
  interface Lists {
    record Item(String sku) {}

    record NotedItem(String sku, String note) {}

    record Old(StateValue<List<Item>> cart) {}

    record New(StateValue<List<NotedItem>> cart) {}

    record Fill() implements Write<Void> {}

    RaftModel<New> NEW =
        RaftModel.transactional(New.class)
            .writeVoid(
                "fill",
                Fill.class,
                (s, w, ctx) ->
                    s.cart().set(List.of(new NotedItem("a", "1"), new NotedItem("b", "2"))));
  }

  /** Has a timer, and indexes whose values repeat. */
  interface Holds {
    record Hold(String buyer, Long paid) {}

    record State(
        StateMap<String, Hold> holds,
        @Index(of = "holds", by = "buyer") StateIndex<String, Hold> byBuyer,
        @Index(
                of = "holds",
                by = {"buyer", "paid"},
                includeNulls = true)
            StateIndex<String, Hold> byPayment) {}

    record Place(String seat, String buyer, Long paid) implements Write<Long> {}

    record Cancel(long timer) implements Write<Boolean> {}

    RaftModel<State> MODEL =
        RaftModel.transactional(State.class)
            .write(
                "place",
                Place.class,
                (s, w, ctx) -> {
                  s.holds().put(w.seat(), new Hold(w.buyer(), w.paid()));
                  return ctx.schedule(Duration.ofHours(1), new Cancel(0));
                })
            .write("cancel", Cancel.class, (s, w, ctx) -> ctx.cancel(w.timer()));
  }

  /** Has a row with nested values, and a query that throws. */
  interface Orders {
    sealed interface Pay {}

    record Card(List<String> tags) implements Pay {}

    record Cash() implements Pay {}

    record Order(Pay pay) {}

    record State(StateValue<Order> order) {}

    record Broken() implements Query<String> {}

    RaftModel<State> MODEL =
        RaftModel.transactional(State.class)
            .query("broken", Broken.class, (s, q) -> s.order().get().toString());
  }

  record Plain(StateMap<String, String> names) {}

  private static final String ADA = "{\"email\":\"ada@example.org\",\"points\":1}";
  private static final String ADMIN = "0123456789abcdef-admin";

  private final Vertx vertx = PausingClock.install(Vertx.vertx());
  private final LocalNetwork network = new LocalNetwork();
  private final HttpClient http = HttpClient.newHttpClient();
  private List<Member> members = List.of(new Member("a", "localhost", 1));
  private String url;
  private String token = ADMIN;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private static AppConsoleOptions withRows() {
    return new AppConsoleOptions().setRows(true);
  }

  private RaftApp<?> deploy(RaftModel<?> model, String id, AppConsoleOptions console) {
    RaftAppOptions options = new RaftAppOptions().setConsole(console);
    options.getRaft().setNodeId(id).setMembers(members).setBootstrap(Bootstrap.AUTO);
    options.getRaft().setElectionTimeoutMs(300).setHeartbeatIntervalMs(30);
    RaftApp<?> app = new RaftApp<>(model, options, new MemoryStorage(), network.transport());
    vertx.deployVerticle(app).await();
    url = app.consoleUrl();
    return app;
  }

  private RaftApp<?> withUsers(AppConsoleOptions console, String... names) {
    RaftApp<?> app = deploy(MODEL, "a", console);
    List.of(names).forEach(name -> app.apply(new Register(name, 1)).await());
    return app;
  }

  /** Starts the members a, whose console is used, and b. */
  private void beside(RaftModel<?> own, RaftModel<?> other, List<RaftApp<?>> all) {
    members = List.of(new Member("a", "localhost", 1), new Member("b", "localhost", 2));
    all.add(deploy(other, "b", null));
    all.add(deploy(own, "a", withRows()));
  }

  private static void lead(String id, List<RaftApp<?>> all) {
    Await.until(
        () -> {
          all.forEach(app -> app.node().transferLeadership(id).otherwiseEmpty().await());
          return all.stream().allMatch(app -> id.equals(app.node().status().await().getLeaderId()));
        });
  }

  private JsonObject send(HttpRequest.Builder request) {
    HttpResponse<String> response =
        http.sendAsync(
                request.header("Authorization", "Bearer " + token).build(),
                HttpResponse.BodyHandlers.ofString())
            .join();
    return new JsonObject(response.body()).put("status", response.statusCode());
  }

  private JsonObject post(String operation, Object... fields) {
    JsonObject body = new JsonObject();
    for (int i = 0; i < fields.length; i += 2) {
      body.put((String) fields[i], fields[i + 1]);
    }
    return send(
        HttpRequest.newBuilder(URI.create(url + "api/v1/rows/" + operation))
            .headers("Content-Type", "application/json", "X-Raft-Console", "1")
            .POST(HttpRequest.BodyPublishers.ofString(body.encode())));
  }

  private JsonObject put(String key, String expected, String value) {
    return post("put", "container", "users", "key", key, "expected", expected, "value", value);
  }

  private String valueOf(String key) {
    return column("value", post("read", "container", "users", "key", key)).stream()
        .findAny()
        .orElse(null);
  }

  private static List<String> column(String name, JsonObject page) {
    assertThat(page.getInteger("status")).as(page::encode).isEqualTo(200);
    return page.getJsonArray("rows").stream()
        .map(row -> ((JsonObject) row).getString(name))
        .toList();
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"');
  }

  private String keys(String container, Object... filter) {
    List<Object> fields = new ArrayList<>(List.of("container", container));
    fields.addAll(List.of(filter));
    return String.join(" ", column("key", post("read", fields.toArray()))).replace("\"", "");
  }

  private static void assertFails(JsonObject response, int status, String... texts) {
    assertThat(response.getInteger("status")).as(response::encode).isEqualTo(status);
    assertThat(response.getString("error")).contains(texts);
  }

  @Test
  void rowsAreOffByDefaultAlsoWithActions() {
    withUsers(new AppConsoleOptions().setActions(true), "ada");

    assertFails(post("read", "container", "users"), 404, "console.rows");
    assertFails(put("ada", ADA, ADA), 404, "console.rows");
  }

  @Test
  void listsContainersIndexesAndCalls() {
    withUsers(withRows(), "ada", "bob");

    JsonObject all = post("read");

    assertThat(all.getJsonArray("containers").stream().map(JsonObject.class::cast))
        .extracting(each -> each.getString("name") + " " + each.getLong("rows"))
        .containsExactly("users 2", "visits 2", "motto 0", "byEmail 2", "raft.timers 0");
    assertThat(all.getBoolean("writable")).isTrue();
    assertThat(all.getJsonArray("containers").getJsonObject(1).getString("keyTemplate"))
        .isEqualTo(json("{'user':'','day':'2030-01-31'}"));
    assertThat(all.getJsonArray("containers").getJsonObject(3).getMap())
        .containsEntry("of", "users")
        .containsEntry("by", List.of("email"))
        .containsEntry("unique", true)
        .containsEntry("keyTemplate", json("''"))
        .containsEntry("valueTemplate", json("{'admin':false,'email':'','points':0}"));
    assertThat(all.getJsonArray("calls").stream().map(JsonObject.class::cast))
        .extracting(
            each ->
                String.join(
                    " ", each.getString("kind"), each.getString("tag"), each.getString("template")))
        .containsExactly(
            json("write register {'name':'','points':0}"), json("query find {'email':''}"));
  }

  @Test
  void pagesThroughAPrefixAndAnIndexInBothDirections() {
    RaftApp<?> app = withUsers(withRows(), "an", "ann", "anna", "ant", "bob", "a");

    for (String name : List.of("users", "byEmail")) {
      List<String> keys = new ArrayList<>();
      for (boolean reverse : List.of(false, true)) {
        String after = null;
        do {
          JsonObject page =
              post(
                  "read",
                  "container",
                  name,
                  "prefix",
                  "an",
                  "reverse",
                  reverse,
                  "limit",
                  3,
                  "after",
                  after);
          assertThat(page.getInteger("total")).isEqualTo(4);
          assertThat(page.getLong("revision"))
              .isEqualTo(app.readWithRevision(new Find("")).await().revision());
          assertThat(page.getInteger("offset")).isEqualTo(keys.size() % 4);
          keys.addAll(column("key", page));
          after = page.getString("next");
        } while (after != null);
      }
      assertThat(String.join(" ", keys).replace("\"", ""))
          .isEqualTo("an ann anna ant ant anna ann an");
    }
    assertThat(column("key", post("read", "container", "users", "key", "ann")))
        .containsExactly("\"ann\"");
    assertThat(column("key", post("read", "container", "byEmail", "key", "BOB@example.org")))
        .containsExactly("\"bob\"");
    assertThat(column("key", post("read", "container", "visits", "prefix", "{\"user\":\"an\"}")))
        .containsExactly("{\"user\":\"an\",\"day\":\"2030-01-31\"}");
  }

  @Test
  void aPageOfLargeRowsEndsEarly() {
    withUsers(withRows());
    for (String name : List.of("a", "b", "c")) {
      put(name, null, JsonObject.of("email", name + "@" + "x".repeat(200_000)).encode());
    }

    JsonObject page = post("read", "container", "users");

    assertThat(column("key", page)).hasSize(2);
    assertThat(column("key", post("read", "container", "users", "after", page.getString("next"))))
        .containsExactly("\"c\"");
  }

  @Test
  void aCorrectionNeedsTheValueThatTheOperatorSaw() {
    RaftApp<?> app = withUsers(withRows(), "ada");
    String large = "{\"email\":\"ada@example.org\",\"points\":9007199254740993}";

    assertFails(put("ada", null, large), 409, "exists");
    assertFails(put("ada", large, large), 409, "has another value");
    assertFails(put("eve", ADA, large), 409, "does not exist");
    assertThat(put("ada", ADA.replace(",", ",\n  "), large).getString("value")).isEqualTo(large);
    assertThat(app.read(new Find("ada@example.org")).await().points()).isEqualTo(9007199254740993L);

    assertFails(post("remove", "container", "users", "key", "ada", "expected", ADA), 409, "again");
    assertFails(post("put", "container", "users", "key", "ada", "expected", large), 400, "value");
    post("remove", "container", "users", "key", "ada", "expected", large);
    assertThat(app.read(new Find("ada@example.org")).await()).isNull();
    assertThat(post("put", "container", "motto", "value", "\"a\u202eb\"").getString("value"))
        .isEqualTo("\"a\\u202eb\"");
  }

  @Test
  void onlyAnExplicitZeroClearsAComponent() {
    withUsers(withRows(), "ada");

    assertFails(put("ada", ADA, json("{'email':'a@b'}")), 400, "users", "omits points");
    assertThat(valueOf("ada")).isEqualTo(ADA);
    put("ada", ADA, json("{'email':'a@b','points':0}"));
    assertThat(valueOf("ada")).isEqualTo(json("{'email':'a@b'}"));
  }

  @Test
  void invalidRequestsChangeNothingNameTheValidFormsAndRaiseNoAlarm() {
    RaftApp<?> app = withUsers(withRows(), "ada", "bob");
    try (Warnings warnings = new Warnings()) {
      assertFails(put("ada", ADA, "{\"email\":\"none\"}"), 400, "an address needs an @");
      assertFails(put("ada", ADA, ADA.replace("ada@", "BOB@")), 409, "unique index byEmail");
      assertFails(put("ada", ADA, "{\"email\":\"a@b\",\"pionts\":2}"), 400, "pionts", "points");
      assertFails(
          put("ada", ADA, "{\"email\":\"a@b\",\"admin\":\"yes\"}"),
          400,
          "admin must be a valid boolean");
      assertFails(
          put("ada", ADA, "{\"email\":\"a@b\",\"points\":1.5}"),
          400,
          "points must be a valid long");
      for (String bad : List.of("{email: 1}", "{\"email\":\"a@b\"", "", "1 2", "null", "[]")) {
        assertFails(put("ada", ADA, bad), 400, "the value");
      }
      assertFails(
          post("read", "container", "user"), 400, "[users, visits, motto, byEmail, raft.timers]");
      assertFails(post("put", "container", "byEmail", "value", "1"), 400, "[users, visits, motto]");
      assertFails(post("read", "container", "visits", "key", "ada"), 400, "\"day\": LocalDate");
      assertFails(post("read", "container", "motto", "key", "1"), 400, "omit the key");
      assertFails(post("read", "container", "users", "limit", 1_001), 400, "at most 1000");
      assertFails(post("read", "container", "users", "key", 1), 400, "String");
      assertFails(post("call", "tag", "$correct"), 400, "[register, find]");
      assertFails(post("call", "tag", "register", "json", "{\"nmae\":\"x\"}"), 400, "omits name");
      assertFails(post("call", "tag", "register", "json", "{"), 400, json("{'name':''"));

      assertThat(valueOf("ada")).isEqualTo(ADA);
      assertThat(warnings.containing("handler")).isEmpty();
      assertThat(app.node().status().await().getAlarms()).isEmpty();
    }
  }

  @Test
  void aValueOfAnotherKindIsRefusedWithItsComponent() {
    deploy(Orders.MODEL, "a", withRows());

    Map.of(
            "{'pay':{'Card':{'tags':'secret'}}}", "a text instead of a list (field tags of Card);",
            "{'pay':{'Card':{'tags':[{}]}}}", "pay.Card.tags[0] must be a valid String",
            "{'pay':7}", "a number instead of an object (field pay of Order);",
            "{'pay':{'Card':{},'Cash':{}}}",
                "one of the subtypes [Card, Cash] (field pay of Order);",
            "[]", "order: it has a list instead of an object;")
        .forEach(
            (value, error) -> {
              JsonObject response = post("put", "container", "order", "value", json(value));
              assertFails(response, 400, error);
              assertThat(response.encode()).doesNotContain("secret");
            });
  }

  @Test
  void aQueryThatThrowsHasNoUnknownOutcome() {
    deploy(Orders.MODEL, "a", withRows());

    JsonObject response = post("call", "tag", "broken");

    assertFails(response, 500, "NullPointerException");
    assertThat(response.getMap())
        .containsEntry("outcome", "REFUSED")
        .containsEntry("code", "QUERY_FAILED");
  }

  @Test
  void aLeaderReportsTheLogTimeThatTimersAreDueBy() {
    RaftApp<?> app = deploy(Holds.MODEL, "a", withRows());
    app.apply(new Holds.Place("A1", "ada", null)).await();
    String timer = column("value", post("read", "container", "raft.timers")).get(0);
    long scheduledMs = new JsonObject(timer).getLong("dueMs") - Duration.ofHours(1).toMillis();

    Await.until(() -> app.node().status().await().getLogTimeMs() > scheduledMs);
  }

  @Test
  void aConflictReturnsTheCurrentRowWhichCanBeExpectedInItsCompleteForm() {
    withUsers(withRows(), "ada");
    String complete = json("{'admin':false,'email':'ada@example.org','points':1}");

    assertThat(column("complete", post("read", "container", "users"))).containsExactly(complete);
    assertThat(put("ada", ADA.replace(":1", ":2"), ADA).getJsonObject("current"))
        .isEqualTo(JsonObject.of("key", json("'ada'"), "value", ADA, "complete", complete));
    assertThat(put("eve", ADA, ADA).getJsonObject("current").getString("value")).isNull();
    String reordered = json("{'points':1.0,'admin':false,'email':'ada@example.org'}");
    assertThat(put("ada", reordered, complete.replace(":1", ":2")).getString("value"))
        .isEqualTo(ADA.replace(":1", ":2"));
  }

  @Test
  void aWriteNeedsEveryComponentButAQueryDoesNot() {
    withUsers(withRows(), "ada");

    assertFails(
        post("call", "tag", "register"), 400, "omits name, points", json("{'name':'','points':0}"));
    assertFails(
        post("call", "tag", "register", "json", json("{'name':'bob','points':''}")),
        400,
        "points must be");
    assertThat(keys("users")).isEqualTo("ada");
    assertThat(post("call", "tag", "find").getString("error")).doesNotContain("omits");
  }

  @Test
  void readOnlyRowsAllowBrowsingAndQueries() {
    withUsers(withRows().setRowsReadOnly(true), "ada");

    assertThat(post("read").getBoolean("writable")).isFalse();
    assertFails(put("ada", ADA, ADA), 403, "console.rowsReadOnly");
    assertFails(
        post("call", "tag", "register", "json", json("{'name':'bob','points':1}")),
        403,
        "console.rowsReadOnly");
    assertThat(keys("users")).isEqualTo("ada");
    assertThat(
            post("call", "tag", "find", "json", json("{'email':'ada@example.org'}"))
                .getString("reply"))
        .contains("points");
  }

  @Test
  void aReadOnlyLeaderRefusesTheCorrectionsOfOtherMembers() {
    members = List.of(new Member("a", "localhost", 1), new Member("b", "localhost", 2));
    RaftApp<?> leader = deploy(MODEL, "b", withRows().setRowsReadOnly(true));
    lead("b", List.of(leader, deploy(MODEL, "a", withRows())));

    assertFails(put("ada", null, ADA), 422, "the leader", "console.rowsReadOnly");
  }

  @Test
  void aRangeIncludesItsStartAndExcludesItsEnd() {
    withUsers(withRows(), "ada", "bob", "bobby", "cy", "dee");

    assertThat(keys("users", "from", "bob", "to", "cy")).isEqualTo("bob bobby");
    assertThat(keys("byEmail", "from", "C", "reverse", true)).isEqualTo("dee cy");
    assertThat(keys("users", "prefix", "bob", "to", "bobb")).isEqualTo("bob");
    assertThat(keys("visits", "from", "cy", "to", json("['dee','2030-01-31']")))
        .isEqualTo("{user:cy,day:2030-01-31}");
    assertThat(keys("users", "from", "z", "to", "a")).isEmpty();
  }

  @Test
  void duplicatesAreTheRowsThatShareValuesOtherThanNull() {
    RaftApp<?> app = deploy(Holds.MODEL, "a", withRows());
    List.of(
            new Holds.Place("A1", "cy", 5L),
            new Holds.Place("A2", "ada", null),
            new Holds.Place("A3", "bob", 5L),
            new Holds.Place("A4", "cy", 5L),
            new Holds.Place("A5", "ada", null),
            new Holds.Place("A6", "cy", 6L))
        .forEach(write -> app.apply(write).await());

    assertThat(keys("byBuyer", "duplicates", true)).isEqualTo("A2 A5 A1 A4 A6");
    assertThat(keys("byPayment", "duplicates", true)).isEqualTo("A1 A4");
    assertThat(keys("byPayment", "key", json("['ada',null]"))).isEqualTo("A2 A5");
    String next =
        post("read", "container", "byBuyer", "duplicates", true, "limit", 4).getString("next");
    assertThat(keys("byBuyer", "duplicates", true, "after", next)).isEqualTo("A6");
    JsonObject back =
        post("read", "container", "byBuyer", "duplicates", true, "reverse", true, "after", next);
    assertThat(List.of(back.getInteger("total"), back.getInteger("offset"))).containsExactly(5, 2);
    assertThat(back.getJsonArray("rows")).hasSize(3);
    assertFails(post("read", "container", "holds", "duplicates", true), 400, "no index");
  }

  @Test
  void timersCanBeListedAndCancelledButNotChanged() {
    RaftApp<?> app = deploy(Holds.MODEL, "a", withRows());
    String first = app.apply(new Holds.Place("A1", "ada", null)).await().toString();
    String second = app.apply(new Holds.Place("A2", "bob", null)).await().toString();
    String timers = "raft.timers";
    String seen = column("value", post("read", "container", timers, "key", first)).get(0);

    assertThat(keys(timers)).isEqualTo(first + " " + second);
    assertThat(new JsonObject(seen).getString("tag")).isEqualTo("cancel");
    assertFails(
        post("remove", "container", timers, "key", second, "expected", seen), 409, "another value");
    assertFails(
        post("put", "container", timers, "key", first, "expected", seen, "value", seen),
        400,
        "cannot be added or changed");
    post("remove", "container", timers, "key", first, "expected", seen);

    assertThat(keys(timers)).isEqualTo(second);
    assertThat(app.apply(new Holds.Cancel(Long.parseLong(first))).await()).isFalse();
    assertFails(
        post("remove", "container", timers, "key", first, "expected", seen), 409, "does not exist");
  }

  @Test
  void runsWritesAndQueriesByTag() {
    withUsers(withRows(), "ada");

    JsonObject written = post("call", "tag", "register", "json", "{\"name\":\"bob\",\"points\":5}");
    JsonObject found = post("call", "tag", "find", "json", "{\"email\":\"bob@example.org\"}");

    assertThat(written.getString("reply")).isEqualTo("2");
    assertThat(new JsonObject(found.getString("reply")).getLong("points")).isEqualTo(5);
    assertFails(
        post("call", "tag", "register", "json", json("{'name':'BOB','points':0}")), 409, "byEmail");
  }

  @Test
  void showsAndKeepsWhatThisReleaseLacks() {
    List<RaftApp<?>> all = new ArrayList<>();
    beside(MODEL, Next.MODEL, all);
    lead("b", all);
    all.get(0).apply(new Next.Fill()).await();
    String stored = "{\"email\":\"ada@example.org\",\"phone\":\"555\",\"points\":1}";

    assertFails(put("ada", stored, ADA), 422, "the leader does not serve rows");
    lead("a", all);
    assertThat(valueOf("ada")).isEqualTo(stored);
    assertThat(column("value", post("read", "container", "notes", "key", "7")))
        .containsExactly("\"seven\"");
    assertFails(put("ada", stored, stored.replace("555", "556")), 400, "no component phone");
    String edited = stored.replace(":1", ":2");
    assertThat(put("ada", stored, edited).getString("value")).isEqualTo(edited);
    assertThat(put("ada", edited, ADA).getString("value")).isEqualTo(stored);
    String valid = ADA.replace("ada@", "bad@");
    assertThat(put("bad", valueOf("bad"), valid).getString("value")).isEqualTo(valid);
  }

  @Test
  void anElementOfAListLosesItsUnknownComponentOnlyIfItIsRemoved() {
    List<RaftApp<?>> all = new ArrayList<>();
    beside(RaftModel.transactional(Lists.Old.class), Lists.NEW, all);
    lead("b", all);
    all.get(0).apply(new Lists.Fill()).await();
    lead("a", all);
    String stored = column("value", post("read", "container", "cart")).get(0);
    String edited = "[{\"note\":\"1\",\"sku\":\"c\"}]";

    for (String lossy : List.of("[{\"sku\":\"c\"},{\"sku\":\"b\"}]", "[{\"sku\":\"c\"}]")) {
      assertFails(
          post("put", "container", "cart", "expected", stored, "value", lossy),
          400,
          "would lose the component note");
    }
    assertThat(
            post("put", "container", "cart", "expected", stored, "value", edited)
                .getString("value"))
        .isEqualTo(edited);
  }

  @Test
  void onlyAdminsGetRowsAndTheAuditLogHasNoKeysOrValues(@TempDir Path home) throws IOException {
    Path credentials =
        Files.write(
            home.resolve("credentials"),
            List.of("ops admin token:" + ADMIN, "dev write token:0123456789abcdef-write"));
    withUsers(withRows().setCredentials(credentials.toString()), "ada");

    token = "0123456789abcdef-write";
    assertThat(post("read", "container", "users").getInteger("status")).isEqualTo(403);
    token = ADMIN;
    put("ada", ADA, ADA.replace("ada@", "secret@"));
    put("ada", ADA, ADA);
    post("call", "tag", "register", "json", json("{'name':'secret','points':0}"));

    HttpRequest.Builder audit = HttpRequest.newBuilder(URI.create(url + "api/v1/audit"));
    Await.until(() -> send(audit.copy()).getJsonArray("entries").size() == 4);
    JsonObject log = send(audit);
    assertThat(log.getJsonArray("entries").stream().map(JsonObject.class::cast))
        .extracting(
            entry ->
                String.join(
                    " ",
                    entry.getString("who").substring(0, 3),
                    entry.getString("action"),
                    entry.getJsonObject("parameters").getMap().toString(),
                    entry.getString("outcome")))
        .containsExactlyInAnyOrder(
            "dev rows {} DENIED",
            "ops rows/put {container=users} DONE",
            "ops rows/put {container=users} REFUSED",
            "ops rows/call {tag=register} REFUSED");
    assertThat(log.encode()).doesNotContain("secret", "ada");
    HttpRequest.Builder events = HttpRequest.newBuilder(URI.create(url + "api/v1/events"));
    Await.until(() -> send(events.copy()).encode().contains("put users by ops"));
  }

  @Test
  void eachHostedGroupHasItsOwnRows(@TempDir Path home) {
    JsonObject config =
        JsonObject.of(
            "bootstrap",
            "auto",
            "nodeId",
            "n1",
            "members",
            "n1=127.0.0.1:" + FreePorts.find(1).get(0),
            "data",
            home.toString(),
            "console",
            withRows().toJson());
    AppGroups groups = AppGroups.start(vertx, MODEL, config).await();
    for (String id : List.of("east", "west")) {
      groups.host().createGroup(id, new GroupOptions().setReplicas("n1")).await();
      groups.group(id).apply(new Register("ada", 1)).await();
    }
    url = groups.consoleUrl() + "groups/east/";

    put("ada", valueOf("ada"), ADA.replace(":1", ":2"));

    Find ada = new Find("ada@example.org");
    assertThat(groups.group("east").read(ada).await().points()).isEqualTo(2);
    assertThat(groups.group("west").read(ada).await().points()).isEqualTo(1);
    groups.close().await();
  }

  @Test
  void aManagedModelCanOnlyBeBrowsed() {
    deploy(RaftModel.managed(Plain.class), "a", withRows());

    assertThat(column("key", post("read", "container", "names"))).isEmpty();
    assertFails(post("put", "container", "names", "value", "1"), 400, "only a transactional");
  }

  @Test
  void aModelWithoutRowsSaysSo() {
    deploy(Shop.MODEL, "a", withRows());

    assertFails(post("read"), 400, "only a transactional or managed model has rows");
  }
}
