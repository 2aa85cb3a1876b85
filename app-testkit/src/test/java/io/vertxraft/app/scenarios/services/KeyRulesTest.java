package io.vertxraft.app.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.Idempotent.Outcome;
import io.vertxraft.app.Idempotent.RepeatedRefusalException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.TemporaryRefusalException;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.impl.member.HttpOutcome;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.OperatorCalls.ChangeKeys;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.testkit.ModelRelease;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.impl.rows.KeyBytes;
import io.vertxraft.impl.rows.RowIndex;
import io.vertxraft.impl.state.StateBudget;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Digests, fingerprints, repeats, temporary refusals, scopes and the erasure of idempotency keys.
 */
class KeyRulesTest {
  record Shop(StateValue<Long> count, StateValue<Boolean> closed, StateMap<Long, String> notes) {}

  /** Replies with the number of orders. */
  record Order(String item) implements Write<Long> {}

  record Patch(
      Integer limit, Boolean on, String nick, List<String> tags, BigDecimal fee, OptionalInt rank)
      implements Write<Long> {}

  record Close(boolean closed) implements Write<Void> {}

  record Later(String item) implements Write<Void> {}

  record Restock() {}

  record Forget(String scope) implements Write<Void> {}

  private static final RaftModel<Shop> MODEL =
      RaftModel.transactional(Shop.class)
          .write("order", Order.class, KeyRulesTest::order)
          .write("patch", Patch.class, (s, w, ctx) -> s.count().merge(1L, Long::sum))
          .writeVoid("close", Close.class, (s, w, ctx) -> s.closed().set(w.closed()))
          .writeVoid(
              "later",
              Later.class,
              (s, w, ctx) -> {
                ctx.schedule(Duration.ZERO, new Order(w.item()));
                ctx.enqueue(new Restock());
              })
          .task("restock", Restock.class)
          .writeVoid("forget", Forget.class, (s, w, ctx) -> ctx.eraseReplies(w.scope()));

  private static final Order TEA = new Order("tea");
  private static final Patch UNSET = new Patch(null, null, null, null, null, OptionalInt.empty());
  private static final Patch ZERO = new Patch(0, null, null, null, null, OptionalInt.empty());

  private final TestModel<Shop> shop = TestModel.of(MODEL);
  private final Member<Shop> leader = new Member<>(MODEL);
  @TempDir Path directory;

  private static long order(Shop state, Order order, WriteContext context) {
    if (order.item().isEmpty()) {
      throw new CommandRefusedException("NO_ITEM", "the order has no item");
    } else if (state.closed().getOrDefault(false)) {
      throw new TemporaryRefusalException("CLOSED", "the shop is closed");
    }
    state.notes().put(context.revision(), order.item());
    return state.count().merge(1L, Long::sum);
  }

  private static void assertRefused(String kind, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            CommandRefusedException.class, each -> assertThat(each.kind()).isEqualTo(kind));
  }

  private List<String> rowsOf(String container) {
    return leader.machine.rows().table(container).rows().stream()
        .map(row -> new String(row.getValue(), StandardCharsets.UTF_8))
        .toList();
  }

  /** Sends a write as a caller of release 0.0.10 does. */
  private long applyUnstated(String key, Write<Long> write) {
    byte[] head = new KeyBytes().add(key).add(86_400_000L).toArray();
    Buffer payload = Buffer.buffer().appendUnsignedShort(head.length).appendBytes(head);
    Frame frame = new Frame(0xffff, "$keyed", payload.appendBuffer(leader.encode(write)));
    return Replies.<Long>decode(leader.model.writeOf(write), leader.submit(frame.toBuffer()));
  }

  @Test
  void anEmptyValueDiffersFromNull() {
    shop.apply(Idempotent.of("k", UNSET));
    OptionalInt none = OptionalInt.empty();

    for (Patch other :
        List.of(
            ZERO,
            new Patch(null, false, null, null, null, none),
            new Patch(null, null, "", null, null, none),
            new Patch(null, null, null, List.of(), null, none),
            new Patch(null, null, null, null, BigDecimal.ZERO, none),
            new Patch(null, null, null, null, null, OptionalInt.of(0)))) {
      assertRefused(Idempotent.KEY_REUSED, () -> shop.apply(Idempotent.of("k", other)));
    }
    assertThat(shop.apply(Idempotent.of("k", UNSET))).isOne();
  }

  @Test
  void keysKeepTheEarlierFormUntilTheUpgradeIsFinalizedAndMatchAfterwards() {
    leader.formatVersion = 4;
    leader.apply(Idempotent.of("k", ZERO));
    leader.apply(Idempotent.of("acme", "a", ZERO));
    leader.apply(Idempotent.of("4:acme/b", ZERO));
    // The SHA-256 of "patch\n{}".
    assertThat(rowsOf(RowIndex.KEYS))
        .allMatch(row -> row.startsWith("\"f866618bd6e390755e72974ee3335d7c "));

    leader.formatVersion = 5;

    assertThat(leader.apply(Idempotent.of("k", ZERO))).isOne();
    assertThat(leader.apply(Idempotent.of("k", ZERO).withFingerprint("new"))).isOne();
    assertThat(leader.apply(Idempotent.of("acme", "a", ZERO))).isEqualTo(2);
    assertThat(leader.apply(Idempotent.of("4:acme/b", ZERO))).isEqualTo(3);
    assertRefused(Idempotent.KEY_REUSED, () -> leader.apply(Idempotent.of("k", TEA)));
  }

  @Test
  void whatAnEarlierLeaderWouldIgnoreIsRefusedUntilTheUpgradeIsFinalized() {
    leader.formatVersion = 4;
    Idempotent<Long> keyed = Idempotent.of("k", TEA);

    for (Write<?> write : List.of(keyed.withFingerprint("f"), keyed.withOutcome())) {
      assertThat(Frame.parse(leader.encode(write)).tag()).isNotEqualTo("$keyed");
      assertThatThrownBy(() -> leader.apply(write)).hasMessageContaining("finalize-upgrade");
    }
    assertThatThrownBy(() -> leader.apply(new Forget("a")))
        .hasMessageContaining("finalize-upgrade");
    assertThatThrownBy(() -> changeKeys(true, false, "a", 0))
        .hasMessageContaining("finalize-upgrade");
    assertThat(leader.apply(keyed)).isOne();
  }

  @Test
  void callersOfBothReleasesShareTheirKeys() {
    applyUnstated("4:acme/a", TEA);
    applyUnstated("4:acme/b", TEA);
    leader.apply(Idempotent.of("acme", "c", TEA));
    leader.apply(Idempotent.of("4:acme/d", TEA));

    assertThat(leader.apply(Idempotent.of("acme", "a", TEA))).isOne();
    assertThat(leader.apply(Idempotent.of("4:acme/b", TEA))).isEqualTo(2);
    assertThat(applyUnstated("4:acme/c", TEA)).isEqualTo(3);
    assertThat(applyUnstated("4:acme/d", TEA)).isEqualTo(4);
  }

  @Test
  void noPlainKeyEqualsAScopedOne() {
    List<Idempotent<Long>> writes =
        List.of(
            Idempotent.of("4:acme/a", TEA),
            Idempotent.of("acme", "a", TEA),
            Idempotent.of("acme", "b", TEA),
            Idempotent.of("4:acme/b", TEA),
            Idempotent.of("4:acme/" + "語".repeat(248), TEA));

    assertThat(writes).map(shop::apply).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(writes).map(shop::apply).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aHeaderHasTheSameKeyWithAndWithoutQuotes() {
    assertThat(List.of("abc", "\"abc\"", " \"abc\" ")).map(Idempotent::keyIn).containsOnly("abc");
    assertThat(Idempotent.keyIn("\"a\\\"b\\\\\"")).isEqualTo("a\"b\\");
    assertThat(Idempotent.keyIn("\"")).isEqualTo("\"");
    assertThat(Idempotent.keyIn(null)).isNull();
    assertThatThrownBy(() -> shop.apply(Idempotent.of(Idempotent.keyIn("\"\""), TEA)))
        .hasMessageContaining("has 0 characters");
  }

  @Test
  void fingerprintsDecideIfBothCallsHaveOne() {
    shop.apply(Idempotent.of("k", TEA).withFingerprint("f"));

    assertThat(shop.apply(Idempotent.of("k", new Order("traced")).withFingerprint("f"))).isOne();
    assertThat(shop.apply(Idempotent.of("k", TEA))).isOne();
    for (Write<Long> other :
        List.of(
            Idempotent.of("k", TEA).withFingerprint("g"),
            Idempotent.of("k", UNSET).withFingerprint("f"),
            Idempotent.of("k", new Order("traced")))) {
      assertRefused(Idempotent.KEY_REUSED, () -> shop.apply(other));
    }
  }

  record Pay(String currency) implements Write<Long> {}

  record WiderPay(String currency, int tip, Optional<String> note) implements Write<Long> {}

  record DefaultedPay(String currency) implements Write<Long> {
    DefaultedPay {
      currency = currency == null ? "EUR" : currency;
    }
  }

  private static <W extends Write<Long>> RaftModel<Shop> paying(Class<W> type) {
    return RaftModel.transactional(Shop.class)
        .write("pay", type, (s, w, ctx) -> s.count().merge(1L, Long::sum));
  }

  @Test
  void theReleaseCheckObjectsToAnotherDigestUnlessThereIsAFingerprint() {
    TestModel<Shop> plain = TestModel.of(paying(Pay.class));
    plain.apply(Idempotent.of("k", new Pay(null)));
    assertRefused(Idempotent.KEY_REUSED, () -> plain.apply(Idempotent.of("k", new Pay("other"))));
    TestModel<Shop> marked = TestModel.of(paying(Pay.class));
    marked.apply(Idempotent.of("k", new Pay(null)).withFingerprint("f"));
    RaftModel<Shop> defaulted = paying(DefaultedPay.class);

    assertThatThrownBy(() -> plain.release().check(defaulted).assertSafe())
        .hasMessageContaining("write 'pay' gets another digest");
    plain.release().check(paying(WiderPay.class)).assertSafe();
    marked.release().check(defaulted).assertSafe();
    plain.advance(Duration.ofDays(2)).release().save(directory.resolve("expired.json"));
    assertThat(ModelRelease.load(directory.resolve("expired.json")).check(defaulted).toString())
        .contains("gets another digest");
  }

  @Test
  void theReleaseCheckComparesTheRetainedKeysOfARecordWithoutDigests() throws IOException {
    TestModel<Shop> plain = TestModel.of(paying(Pay.class));
    plain.apply(Idempotent.of("k", new Pay(null)));
    Path file = directory.resolve("release.json");
    plain.release().save(file);
    JsonObject json = new JsonObject(Files.readString(file));
    json.getJsonObject("facts").remove("digests");
    ModelRelease earlier = ModelRelease.load(Files.writeString(file, json.encode()));

    earlier.check(paying(WiderPay.class)).assertSafe();
    assertThat(earlier.check(paying(DefaultedPay.class)).toString()).contains("another digest");
  }

  @Test
  void aCallerCanTellARepeatedOutcomeFromAFirstOne() {
    Idempotent<Long> keyed = Idempotent.of("k", TEA);
    Write<Outcome<Long>> refused = Idempotent.of("r", new Order("")).withOutcome();

    assertThat(shop.apply(keyed.withOutcome())).isEqualTo(new Outcome<>(1L, false));
    assertThat(shop.restart().apply(keyed.withOutcome())).isEqualTo(new Outcome<>(1L, true));
    assertThat(shop.apply(keyed)).isOne();
    assertThatThrownBy(() -> shop.apply(refused))
        .isExactlyInstanceOf(CommandRefusedException.class);
    assertThatThrownBy(() -> shop.apply(refused))
        .isInstanceOf(RepeatedRefusalException.class)
        .hasMessage("the order has no item");
    assertThatThrownBy(() -> Idempotent.of("again", refused)).hasMessageContaining("already has");
  }

  @Test
  void aTemporaryRefusalStoresNothing() {
    leader.apply(new Close(true));

    assertThatThrownBy(() -> leader.apply(Idempotent.of("k", TEA)))
        .isInstanceOf(TemporaryRefusalException.class)
        .extracting(HttpOutcome::of)
        .isEqualTo(new HttpOutcome(503, "CLOSED"));
    assertThat(rowsOf(RowIndex.KEYS)).isEmpty();
    assertThat(leader.machine.reports().handlerFailure()).isNull();
    leader.apply(new Close(false));
    assertThat(leader.apply(Idempotent.of("k", TEA))).isOne();
  }

  @Test
  void aTimerAndAResultWithATemporaryRefusalAreRepeated() {
    shop.apply(new Close(true));
    shop.apply(new Later("tea"));
    shop.runTasks(Restock.class, task -> Future.succeededFuture(TEA));
    shop.advance(Duration.ofSeconds(1)).apply(new Close(false));

    shop.advance(Duration.ofMinutes(1));
    assertThat(shop.runTasks(Restock.class, task -> Future.failedFuture("again"))).isZero();

    assertThat(shop.state().count().get()).isEqualTo(2);
    assertThat(shop.tasks(Restock.class)).isEmpty();
  }

  @Test
  void anEntryThatOtherWritesHaveFilledIsNoOutcome() {
    Idempotent<Long> keyed = Idempotent.of("k", new Order("x".repeat(5_000)));
    Buffer effects =
        leader.machine.evaluation().evaluate(leader.runDue(), 1, leader.encode(keyed), 4_000);

    assertThat(CommandRefusedException.in(leader.commit(effects))).isNotNull();
    assertThat(leader.apply(keyed)).isOne();
  }

  @Test
  void aHandlerErasesTheRepliesOfOneScopeAtOnceAndTheirRowsSoon() {
    IntStream.range(0, 2_000).forEach(i -> leader.apply(Idempotent.of("a", "k" + i, TEA)));
    List<Idempotent<Long>> others =
        List.of(Idempotent.of("a/", "k", TEA), Idempotent.of("1:a/k", TEA));
    others.forEach(leader::apply);

    leader.apply(new Forget("a"));

    assertRefused(Idempotent.REPLY_ERASED, () -> leader.apply(Idempotent.of("a", "k999", TEA)));
    assertThat(rowsOf(RowIndex.KEYS)).filteredOn(row -> row.contains(" ")).hasSizeGreaterThan(500);
    for (int moments = 0; leader.machine.wakeAtMs() <= leader.timeMs; moments++) {
      assertThat(moments).isLessThan(10);
      leader.runDue();
    }
    assertThat(rowsOf(RowIndex.KEYS)).filteredOn(row -> row.length() > 3).hasSize(2);
    assertRefused(Idempotent.REPLY_ERASED, () -> leader.apply(Idempotent.of("a", "k999", TEA)));
    assertThat(others).map(leader::apply).containsExactly(2_001L, 2_002L);
    assertThat(leader.apply(Idempotent.of("a", "new", TEA))).isEqualTo(2_003);
    assertThat(leader.apply(Idempotent.of("a", "new", TEA))).isEqualTo(2_003);
  }

  @Test
  void aHandlerErasesRepliesInAFullState() {
    leader.apply(Idempotent.of("a", "k", TEA));
    leader.fill();

    leader.apply(new Forget("a"));

    assertRefused(Idempotent.REPLY_ERASED, () -> leader.apply(Idempotent.of("a", "k", TEA)));
  }

  @Test
  void anErasureEndsAlsoIfItsKeysAreRemovedFirst() {
    leader.apply(Idempotent.of("a", "k", TEA));
    leader.apply(new Forget("a"));
    Buffer removal = leader.encode(new ChangeKeys(request(false, false, null, 0)));
    leader.commit(
        leader.machine.evaluation().evaluate(leader.moment(), 1, removal, Member.ENTRY_BYTES));

    leader.runDue();

    assertThat(rowsOf(RowIndex.KEY_EXPIRIES)).isEmpty();
    assertThat(rowsOf(RowIndex.KEYS)).isEmpty();
  }

  private static JsonObject request(boolean erase, boolean count, String scope, long ageMs) {
    return JsonObject.of("erase", erase, "count", count, "scope", scope, "olderThanMs", ageMs);
  }

  /** Returns the number of keys in the first batch. */
  private int changeKeys(boolean erase, boolean count, String scope, long ageMs) {
    return leader.apply(new ChangeKeys(request(erase, count, scope, ageMs))).getInteger("keys");
  }

  @Test
  void anOperatorSelectsKeysByScopeAndAgeAlsoInAFullState() {
    leader.apply(Idempotent.of("a", "old", TEA).retainedFor(Duration.ofDays(9)));
    leader.apply(Idempotent.of("b", "old", TEA));
    leader.advanceTo(60_000);
    leader.apply(Idempotent.of("a", "new", TEA));
    leader.fill();

    assertThat(changeKeys(false, true, null, 0)).isEqualTo(3);
    assertThat(changeKeys(false, true, null, 60_000)).isEqualTo(2);
    assertThat(changeKeys(false, true, "a", 0)).isEqualTo(2);
    assertThat(changeKeys(false, false, "a", 60_000)).isOne();
    assertThat(changeKeys(true, false, "b", 0)).isOne();
    assertThat(changeKeys(true, true, "b", 0)).isZero();

    assertThat(rowsOf(RowIndex.KEY_EXPIRIES)).hasSize(2);
    leader.raiseLimit();
    assertThat(leader.apply(Idempotent.of("a", "new", TEA))).isEqualTo(3);
    assertThat(leader.apply(Idempotent.of("a", "old", TEA))).isEqualTo(4);
    assertRefused(Idempotent.REPLY_ERASED, () -> leader.apply(Idempotent.of("b", "old", TEA)));
  }

  @Test
  void aFullStateNamesItsLargestPartsWithTheirRemedies() {
    IntStream.range(0, 50).forEach(i -> leader.apply(Idempotent.of("k" + i, UNSET)));
    StateBudget budget = leader.limitToSize();

    assertThatThrownBy(() -> leader.apply(TEA))
        .hasMessageContaining("in idempotency keys: run raftctl remove-keys")
        .hasMessageNotContaining("delete rows");
    changeKeys(false, false, null, 0);
    leader.apply(new Order("x".repeat((int) (budget.limit().bytesMax() * 0.85))));
    assertThat(budget.alarm()).contains("in 'notes': delete rows").doesNotContain("keys");
  }
}
