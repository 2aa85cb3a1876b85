package io.vertxraft.examples.guide;

import static io.vertxraft.examples.guide.AccountsGroup.IDS;
import static io.vertxraft.examples.guide.AccountsServer.AMOUNT;
import static io.vertxraft.examples.guide.AccountsServer.FEE;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.NodeState;
import io.vertxraft.RaftAlarm;
import io.vertxraft.examples.guide.AccountsRelease.Name;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three processes under load, as the guide describes and with a mistake. */
@Tag("long")
class UpgradeGuideTest {
  private static final int PAYMENTS_PER_STEP = 20;

  private final ScheduledExecutorService clients = Executors.newScheduledThreadPool(IDS.size());
  private final List<Future<?>> loops = new ArrayList<>();
  private final Map<String, Name> releases = new ConcurrentHashMap<>();

  /** Clients hold the read lock, so the write lock pauses the load. */
  private final ReadWriteLock load = new ReentrantReadWriteLock(true);

  private final AtomicLong acknowledged = new AtomicLong();
  private final AtomicLong unknown = new AtomicLong();
  private final AtomicLong turns = new AtomicLong();
  private AccountsGroup group;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    group = new AccountsGroup(directory);
    for (String id : IDS) {
      releases.put(id, Name.FIRST);
      group.deploy(id, Name.FIRST);
      loops.add(clients.scheduleWithFixedDelay(() -> pay(id), 0, 20, TimeUnit.MILLISECONDS));
    }
  }

  @AfterEach
  void stop() {
    clients.shutdownNow();
    group.close();
  }

  @Test
  void aFieldIsAddedAndAnotherRemovedWithEqualStatesOrAClearRefusalAtEveryStep() throws Exception {
    assertEqualBalances(IDS);

    upgrade("n1", Name.FEE_ADDED);
    assertFeesAreRefused("n2", "n3");
    upgrade("n2", Name.FEE_ADDED);
    assertFeesAreRefused("n3");
    upgrade("n3", Name.FEE_ADDED);
    for (String id : IDS) {
      group.await(id, "version 1", () -> group.status(id).getEffectiveApplicationVersion() == 1);
      group.await(id, "a payment with a fee", () -> send(id, true).equals("OK"));
    }

    deploy("n1", Name.MEMO_REMOVED_CARELESSLY);
    assertStoppedAtAMemo("n1");
    assertEqualBalances(List.of("n2", "n3"));
    for (String id : IDS) {
      upgrade(id, Name.MEMO_REMOVED);
      group.await(id, "agreeing replicas", () -> verdicts(id).equals(Set.of("AGREES")));
    }

    assertThat(loops).as("clients that have not thrown").noneMatch(Future::isDone);
    for (String id : IDS) {
      assertThat(group.log(id)).doesNotContain(RaftAlarm.STATE_DIVERGED);
    }
  }

  private void deploy(String id, Name release) throws Exception {
    group.deploy(id, release);
    releases.put(id, release);
  }

  private void upgrade(String id, Name release) throws Exception {
    deploy(id, release);
    assertEqualBalances(IDS);
  }

  private void assertFeesAreRefused(String... lagging) throws Exception {
    JsonObject answer = group.call("n1", "/pay-with-fee");
    // The leader may change meanwhile.
    for (int attempt = 0;
        attempt < 100 && !answer.getString("outcome").matches("OK|VERSION_UNSUPPORTED");
        attempt++) {
      awaitReads(IDS);
      answer = group.call("n1", "/pay-with-fee");
    }
    assertThat(answer.getString("outcome")).as("%s", answer).isEqualTo("VERSION_UNSUPPORTED");
    assertThat(answer.getString("error")).containsAnyOf(lagging);
  }

  private void awaitReads(List<String> members) throws Exception {
    for (String id : members) {
      group.await(id, "a read", () -> group.call(id, "/balance").getLong("result") != null);
    }
  }

  private void assertStoppedAtAMemo(String id) throws Exception {
    group.await(id, "the state FAILED", () -> group.status(id).getState() == NodeState.FAILED);
    assertThat(group.status(id).getFailure())
        .contains("log index " + group.status(id).getStuckIndex(), "restart this member");
    group.await(id, "the cause in the log", () -> group.log(id).contains("memo"));
    assertThat(group.call(id, "/balance").getString("outcome")).isNotEqualTo("OK");
  }

  /** Lets the load run, pauses it, and compares linearizable reads with each other and the sum. */
  private void assertEqualBalances(List<String> members) throws Exception {
    awaitReads(members);
    long goal = acknowledged.get() + PAYMENTS_PER_STEP * AMOUNT;
    group.await(members.get(0), "more payments", () -> acknowledged.get() >= goal);
    load.writeLock().lock();
    try {
      Set<Long> balances = new HashSet<>();
      // A payment with an unknown outcome may commit between two reads; a divergence would stay.
      group.await(
          members.get(0),
          "equal balances",
          () -> {
            balances.clear();
            for (String id : members) {
              balances.add(group.call(id, "/balance").getLong("result"));
            }
            return balances.size() == 1 && !balances.contains(null);
          });
      assertThat(balances.iterator().next())
          .isBetween(acknowledged.get(), acknowledged.get() + unknown.get());
    } finally {
      load.writeLock().unlock();
    }
  }

  private Set<String> verdicts(String id) throws IOException, InterruptedException {
    Set<String> verdicts = new HashSet<>();
    for (Object result : group.call(id, "/check").getJsonArray("result", new JsonArray())) {
      verdicts.add(((JsonObject) result).getString("verdict"));
    }
    return verdicts;
  }

  /**
   * Callers use the new field as soon as their own member has it, whether the group does or not.
   */
  private void pay(String id) {
    load.readLock().lock();
    try {
      send(id, releases.get(id) != Name.FIRST && turns.incrementAndGet() % 2 == 0);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      load.readLock().unlock();
    }
  }

  /** Sends a payment, accounts for it, and returns its outcome. */
  private String send(String id, boolean withFee) throws InterruptedException {
    String outcome;
    try {
      outcome = group.call(id, withFee ? "/pay-with-fee" : "/pay").getString("outcome");
    } catch (ConnectException down) {
      outcome = "NOT_SENT";
    } catch (IOException broken) {
      outcome = "UNKNOWN";
    }
    long net = withFee ? AMOUNT - FEE : AMOUNT;
    if (outcome.equals("OK")) {
      acknowledged.addAndGet(net);
    } else if (outcome.equals("UNKNOWN")) {
      unknown.addAndGet(net);
    }
    return outcome;
  }
}
