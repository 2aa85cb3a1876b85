package io.vertxraft.tools.endurance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

class HistoryTest {
  private final List<Event> events = new ArrayList<>();

  private void add(int node, Event.Type type, long at, JsonObject data) {
    events.add(new Event(node, type, at, data));
  }

  private void hold(int node, String name, long token, long from, long to) {
    add(node, Event.Type.GRANT, from, JsonObject.of("name", name, "token", token, "asked", 0));
    add(node, Event.Type.VALID, to, JsonObject.of("name", name, "token", token));
  }

  private void call(int node, History.Op op, String value, long at) {
    add(node, Event.Type.CALL, at, JsonObject.of("op", op.name(), "key", "k", "value", value));
  }

  private void call(int node, History.Op op, String value, long at, Object result) {
    call(node, op, value, at);
    add(node, Event.Type.RETURN, at + 1, JsonObject.of("asked", at, "result", result));
  }

  private History history() {
    events.sort(Comparator.comparingLong(Event::at));
    return new History(events);
  }

  @Test
  void successiveGrantsPass() {
    hold(0, "a", 1, 10, 20);
    hold(1, "a", 2, 30, 40);
    hold(2, "b", 3, 15, 35);

    assertThat(history().checkLocks().ok()).isTrue();
    assertThat(history().overlaps()).isEmpty();
  }

  @Test
  void aLockThatIsValidAfterTheNextGrantFails() {
    hold(0, "a", 1, 10, 35);
    hold(1, "a", 2, 30, 40);

    assertThat(history().checkLocks().ok()).isFalse();
    assertThat(history().overlaps()).hasSize(1);
  }

  @Test
  void aSmallerTokenFails() {
    hold(0, "a", 2, 10, 20);
    hold(1, "a", 1, 30, 40);

    assertThat(history().checkLocks().ok()).isFalse();
    assertThat(history().overlaps()).hasSize(1);
  }

  @Test
  void overlappingSingletonsFail() {
    hold(0, CoordinationLoad.SINGLETON, 1, 10, 50);
    hold(1, CoordinationLoad.SINGLETON, 2, 30, 40);

    assertThat(history().overlaps()).hasSize(1);
  }

  @Test
  void aGrantThatArrivesInvalidAfterAPausePasses() {
    hold(1, "a", 2, 30, 40);
    add(0, Event.Type.GRANT, 50, JsonObject.of("name", "a", "token", 1, "asked", 0));

    assertThat(history().checkLocks().ok()).isTrue();
    assertThat(history().overlaps()).isEmpty();
  }

  @Test
  void lostWritesFail() {
    call(0, History.Op.PUT, "x", 10, null);
    call(1, History.Op.GET, null, 20, null);
    call(0, History.Op.INCREMENT, null, 30, 1);
    call(1, History.Op.COUNT, null, 40, 0);

    assertThat(history().checkMap().ok()).isFalse();
    assertThat(history().checkCounter().ok()).isFalse();
  }

  @Test
  void theWriteOfAKilledNodeMayTakeEffect() {
    call(0, History.Op.PUT, "x", 10);
    call(0, History.Op.GET, null, 20, "x");

    assertThat(history().checkMap().ok()).isTrue();
  }
}
