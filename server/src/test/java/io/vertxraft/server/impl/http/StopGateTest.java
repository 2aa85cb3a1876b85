package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumSummary;
import io.vertxraft.impl.quorum.VoterSets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The gates of a group's members, in virtual time. */
class StopGateTest {
  private static final long POLL_MS = 20;

  private record Timer(long dueMs, Promise<Void> promise) {}

  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>(Comparator.comparingLong(Timer::dueMs));
  private final Map<String, MemberCondition> conditions = new TreeMap<>();
  private final Map<String, StopIntent> intents = new HashMap<>();
  private final Map<String, List<String>> unreachable = new HashMap<>();
  private final Map<String, StopGate> gates = new HashMap<>();
  private final Random random = new Random(1);
  private long nowMs;

  private void start(int size) {
    IntStream.rangeClosed(1, size).forEach(i -> conditions.put("n" + i, MemberCondition.UP));
    for (String id : conditions.keySet()) {
      gates.put(
          id,
          new StopGate(
              previous -> delay(POLL_MS).map(over -> survey(id)),
              intent ->
                  intents.compute(id, (key, old) -> intent == StopIntent.NONE ? null : intent),
              this::delay,
              random));
    }
  }

  private Future<Void> delay(long ms) {
    return Future.future(promise -> timers.add(new Timer(nowMs + ms, promise)));
  }

  private void pass(long ms) {
    long end = nowMs + ms;
    while (!timers.isEmpty() && timers.peek().dueMs() <= end) {
      nowMs = timers.peek().dueMs();
      timers.poll().promise().complete();
    }
    nowMs = end;
  }

  private StopSurvey survey(String self) {
    Map<String, StopIntent> peers = new HashMap<>();
    conditions.forEach(
        (id, condition) -> {
          if (!id.equals(self) && condition != MemberCondition.DOWN) {
            peers.put(id, intents.getOrDefault(id, StopIntent.NONE));
          }
        });
    List<MemberVerdict> members =
        conditions.entrySet().stream()
            .map(each -> new MemberVerdict(each.getKey(), true, each.getValue(), null, 0))
            .toList();
    List<String> ids = List.copyOf(conditions.keySet());
    boolean hasQuorum = 2 * (peers.size() + 1) > ids.size();
    QuorumSummary group =
        new QuorumSummary(
            new VoterSets(List.of(ids), ids),
            List.of(),
            false,
            members,
            List.of(),
            hasQuorum ? new QuorumSummary.Leader(self, true, false) : null,
            false,
            Set.of(),
            Set.of(),
            Set.of());
    return new StopSurvey(self, List.of(group), peers, unreachable, 0);
  }

  private Promise<Boolean> hook(String nodeId) {
    Promise<Boolean> waiter = Promise.promise();
    gates.get(nodeId).await(waiter);
    return waiter;
  }

  private static boolean isOver(Promise<Boolean> hook) {
    return hook.future().isComplete();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void aMemberOfAHealthyGroupStopsAtOnceEvenIfThatIsTooSmall(int size) {
    start(size);
    Promise<Boolean> hook = hook("n1");

    pass(POLL_MS);

    assertThat(hook.future().result()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"DOWN", "RECOVERING", "CATCHING_UP", "FAILED"})
  void aMemberWaitsUntilTheOthersAreInSync(MemberCondition condition) {
    start(3);
    conditions.put("n3", condition);
    Promise<Boolean> hook = hook("n1");
    pass(300_000);
    assertThat(isOver(hook)).isFalse();

    conditions.put("n3", MemberCondition.UP);
    pass(2_000);

    assertThat(hook.future().result()).isTrue();
  }

  @Test
  void intentsKeepTheirWireFormat() {
    String name = "raft.stop-intent";
    List<String> sent = new ArrayList<>();
    for (StopIntent intent : StopIntent.values()) {
      intent.advertise((key, value) -> sent.add(key + "=" + value));
    }

    assertThat(sent).containsExactly(name + "=null", name + "=waiting", name + "=leaving");
    assertThat(StopIntent.of(Map.of(), false)).isEqualTo(StopIntent.NONE);
    assertThat(StopIntent.of(Map.of(), true)).isEqualTo(StopIntent.WAITING);
    assertThat(StopIntent.of(Map.of(name, "waiting"), false)).isEqualTo(StopIntent.WAITING);
    assertThat(StopIntent.of(Map.of(name, "leaving"), true)).isEqualTo(StopIntent.LEAVING);
  }

  @Test
  void aMemberWaitsUntilTheOthersReachEachOther() {
    start(3);
    unreachable.put("n3", List.of("n2"));
    Promise<Boolean> hook = hook("n1");
    pass(30_000);
    assertThat(isOver(hook)).isFalse();

    unreachable.put("n3", List.of("n1"));
    pass(2_000);

    assertThat(hook.future().result()).isTrue();
  }

  @Test
  void twoHooksTakeTurns() {
    start(3);
    Map<String, Promise<Boolean>> hooks = new HashMap<>(Map.of("n1", hook("n1"), "n2", hook("n2")));
    pass(5_000);
    List<String> released = hooks.keySet().stream().filter(id -> isOver(hooks.get(id))).toList();
    assertThat(released).hasSize(1);
    hooks.remove(released.get(0));

    conditions.put(released.get(0), MemberCondition.DOWN);
    pass(60_000);
    assertThat(hooks.values()).noneMatch(StopGateTest::isOver);
    conditions.put(released.get(0), MemberCondition.UP);
    pass(2_000);

    assertThat(hooks.values()).allMatch(StopGateTest::isOver);
  }

  @Test
  void allMembersStopTogetherEvenIfOneHasGoneAhead() {
    start(3);
    Promise<Boolean> first = hook("n1");
    pass(500);
    conditions.put("n1", MemberCondition.DOWN);
    List<Promise<Boolean>> hooks = List.of(first, hook("n2"), hook("n3"));

    pass(2_000);

    assertThat(hooks).allMatch(StopGateTest::isOver);
  }

  @Test
  void aLostQuorumEndsTheWaitButAnElectionDoesNot() {
    start(3);
    conditions.putAll(Map.of("n2", MemberCondition.DOWN, "n3", MemberCondition.DOWN));
    Promise<Boolean> hook = hook("n1");
    pass(6_000);
    conditions.put("n2", MemberCondition.UP);
    pass(60_000);
    assertThat(isOver(hook)).isFalse();

    conditions.put("n2", MemberCondition.DOWN);
    pass(15_000);

    assertThat(hook.future().result()).isTrue();
  }

  @Test
  void theIntentEndsIfTheCallerWithdrawsOrNoStopFollows() {
    start(3);
    hook("n1");
    pass(1_000);
    Promise<Boolean> withdrawn = hook("n2");
    pass(1_000);
    assertThat(intents).containsEntry("n1", StopIntent.LEAVING).containsKey("n2");

    withdrawn.fail("closed");
    pass(2_000);
    assertThat(intents).containsOnlyKeys("n1");
    pass(25_000);

    assertThat(intents).isEmpty();
    assertThat(timers).isEmpty();
  }
}
