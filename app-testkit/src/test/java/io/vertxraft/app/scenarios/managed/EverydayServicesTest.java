package io.vertxraft.app.scenarios.managed;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Timestamp;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.services.ConfigurationStore;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Changed;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Document;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Get;
import io.vertxraft.app.scenarios.services.ConfigurationStore.History;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Patch;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Paths;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Prune;
import io.vertxraft.app.scenarios.services.ConfigurationStore.Revert;
import io.vertxraft.app.scenarios.services.ConfigurationStore.VersionKey;
import io.vertxraft.app.scenarios.services.Leaderboard;
import io.vertxraft.app.scenarios.services.Leaderboard.Best;
import io.vertxraft.app.scenarios.services.Leaderboard.CountFrom;
import io.vertxraft.app.scenarios.services.Leaderboard.NewLeader;
import io.vertxraft.app.scenarios.services.Leaderboard.Page;
import io.vertxraft.app.scenarios.services.Leaderboard.Rank;
import io.vertxraft.app.scenarios.services.Leaderboard.Result;
import io.vertxraft.app.scenarios.services.Leaderboard.Submit;
import io.vertxraft.app.scenarios.services.RateLimiter;
import io.vertxraft.app.scenarios.services.RateLimiter.Acquire;
import io.vertxraft.app.scenarios.services.RateLimiter.Api;
import io.vertxraft.app.scenarios.services.RateLimiter.Decision;
import io.vertxraft.app.scenarios.services.RateLimiter.Forget;
import io.vertxraft.app.scenarios.services.RateLimiter.Plan;
import io.vertxraft.app.scenarios.services.RateLimiter.PlanOf;
import io.vertxraft.app.scenarios.services.RateLimiter.QuotaExhausted;
import io.vertxraft.app.scenarios.services.RateLimiter.Recent;
import io.vertxraft.app.scenarios.services.RateLimiter.Subscribe;
import io.vertxraft.app.scenarios.services.RateLimiter.Usage;
import io.vertxraft.app.testkit.TestModel;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.EnumSet;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that use only what the manual describes, with the types that suit their domains. */
@ParameterizedClass(name = "transactional: {0}")
@ValueSource(booleans = {false, true})
class EverydayServicesTest {
  private static final Instant NOW = Instant.parse("2026-12-31T23:00:00Z");

  private final boolean isTransactional;

  EverydayServicesTest(boolean isTransactional) {
    this.isTransactional = isTransactional;
  }

  private <S> RaftModel<S> model(Class<S> state) {
    return isTransactional ? RaftModel.transactional(state) : RaftModel.managed(state);
  }

  private TestModel<RateLimiter.State> limiter() {
    return TestModel.of(RateLimiter.define(model(RateLimiter.State.class)));
  }

  private TestModel<ConfigurationStore.State> store() {
    return TestModel.of(ConfigurationStore.define(model(ConfigurationStore.State.class)));
  }

  private TestModel<Leaderboard.State> leaderboard() {
    return TestModel.of(Leaderboard.define(model(Leaderboard.State.class)));
  }

  private static Acquire search(long second) {
    return new Acquire("acme", Api.SEARCH, NOW.plusSeconds(second));
  }

  private static Result result(String name, double score) {
    return new Result(
        name,
        score,
        Timestamp.newBuilder().setSeconds(1_800_000_000L).setNanos(name.length()).build());
  }

  @Test
  void aRateLimiterSlidesItsWindow() {
    var limiter = limiter();
    var plan = new Plan(2, Duration.ofSeconds(10), OptionalLong.empty(), EnumSet.of(Api.SEARCH));
    limiter.apply(new Subscribe("acme", plan));
    var allowed = new Decision(true, OptionalLong.empty(), Duration.ZERO);
    assertThat(limiter.apply(search(0))).isEqualTo(allowed);
    assertThat(limiter.apply(search(4))).isEqualTo(allowed);

    limiter.restart();

    assertThat(limiter.apply(search(7)))
        .isEqualTo(new Decision(false, OptionalLong.empty(), Duration.ofSeconds(3)));
    assertThat(limiter.apply(search(10))).isEqualTo(allowed);
    assertThat(limiter.read(new Recent("acme")))
        .containsExactly(NOW.plusSeconds(4), NOW.plusSeconds(10));
    assertThat(limiter.read(new PlanOf("acme"))).isEqualTo(plan);
    assertThatThrownBy(() -> limiter.apply(new Acquire("acme", Api.ADMIN, NOW)))
        .hasMessage("the plan does not include this API");
  }

  @Test
  void aRateLimiterRenewsItsQuotaEachMonth() {
    var limiter = limiter();
    limiter.apply(
        new Subscribe(
            "acme",
            new Plan(5, Duration.ofSeconds(1), OptionalLong.of(2), EnumSet.allOf(Api.class))));
    assertThat(limiter.apply(search(0)).remaining()).hasValue(1);
    assertThat(limiter.apply(search(1)).remaining()).hasValue(0);
    var december = YearMonth.of(2026, 12);
    var january = YearMonth.of(2027, 1);
    assertThat(limiter.takeEvents()).containsExactly(new QuotaExhausted("acme", december));

    limiter.restart();

    assertThat(limiter.apply(search(600)))
        .isEqualTo(new Decision(false, OptionalLong.of(0), Duration.ofMinutes(50)));
    assertThat(limiter.apply(search(3600)).remaining()).hasValue(1);
    assertThat(limiter.read(new Usage("acme")))
        .containsExactly(entry(december, 2L), entry(january, 1L));
    assertThat(limiter.apply(new Forget("acme", january))).isEqualTo(1);
    assertThat(limiter.restart().read(new Usage("acme"))).containsExactly(entry(january, 1L));
  }

  @Test
  void aConfigurationStoreKeepsAndRevertsVersions() {
    var store = store();
    var first =
        new JsonObject(
            "{\"pool\":{\"size\":8,\"load\":0.75},\"hosts\":[\"a\",\"b\"],\"proxy\":null}");
    var patch = new JsonObject().put("pool", new JsonObject().put("size", 16)).put("ttl", 30_000L);
    assertThat(store.apply(new Patch("prod/db", 0, first, "ada", NOW)))
        .isEqualTo(new Document(1, first, "ada", NOW));
    assertThat(store.takeEvents())
        .containsExactly(new Changed(new VersionKey("prod/db", 1), first));
    store.apply(new Patch("prod/db", 1, patch, "bob", NOW.plusSeconds(1)));

    store.restart();

    assertThat(store.read(new Get("prod/db"))).isEqualTo(first.copy().mergeIn(patch, true));
    assertThatThrownBy(() -> store.apply(new Patch("prod/db", 1, patch, "eve", NOW)))
        .hasMessage("the document has version 2");
    assertThat(store.apply(new Revert("prod/db", 1, "eve", NOW)))
        .isEqualTo(new Document(3, first, "eve", NOW));
    assertThat(store.read(new History("prod/db")))
        .extracting(Document::getAuthor)
        .containsExactly("eve", "bob", "ada");
    assertThat(store.read(new Get("prod/none"))).isNull();
  }

  @Test
  void aConfigurationStoreListsAndPrunesByPrefix() {
    var store = store();
    for (String path : new String[] {"prod/d", "prod/db", "prod/db2", "test/db"}) {
      for (int version = 0; version < 3; version++) {
        store.apply(new Patch(path, version, JsonObject.of("n", version), "ada", NOW));
      }
    }

    store.apply(new Prune("prod/db", 3));
    store.restart();

    assertThat(store.read(new Paths("prod/"))).containsExactly("prod/d", "prod/db", "prod/db2");
    assertThat(store.read(new History("prod/db")))
        .extracting(Document::getVersion)
        .containsExactly(3);
    assertThat(store.read(new History("prod/d"))).hasSize(3);
    assertThat(store.read(new History("prod/db2"))).hasSize(3);
  }

  @Test
  void aLeaderboardRanksAndPages() {
    var board = leaderboard();
    board.apply(new Submit("chess", result("ada", 12.5)));
    board.apply(new Submit("chess", result("bob", -3.25)));
    board.apply(new Submit("chess", result("carol", 12.5)));
    board.apply(new Submit("chess", result("dave", 0)));
    board.apply(new Submit("chess", result("eve", -40)));
    board.apply(new Submit("chess960", result("eve", 99)));
    assertThat(board.apply(new Submit("chess", result("ada", 1)))).isFalse();
    board.takeEvents();
    assertThat(board.apply(new Submit("chess", result("bob", 1e3)))).isTrue();
    assertThat(board.takeEvents()).containsExactly(new NewLeader("chess", result("bob", 1e3)));

    board.restart();

    assertThat(board.read(new Page("chess", 0, 2)))
        .containsExactly(result("bob", 1e3), result("carol", 12.5));
    assertThat(board.read(new Page("chess", 1, 2)))
        .containsExactly(result("ada", 12.5), result("dave", 0));
    assertThat(board.read(new Page("chess", 2, 2))).containsExactly(result("eve", -40));
    assertThat(board.read(new Page("chess", 3, 2))).isEmpty();
    assertThat(board.read(new Rank("chess", "ada"))).hasValue(2);
    assertThat(board.read(new Rank("chess", "carol"))).hasValue(2);
    assertThat(board.read(new Rank("chess", "zoe"))).isEmpty();
    assertThat(board.read(new Best("chess", "eve"))).contains(result("eve", -40));
    assertThat(board.read(new Best("chess", "zoe"))).isEmpty();
    assertThat(board.read(new CountFrom("chess", 12.5))).isEqualTo(3);
  }
}
