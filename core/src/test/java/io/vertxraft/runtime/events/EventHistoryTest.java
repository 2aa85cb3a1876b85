package io.vertxraft.runtime.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.spi.EventStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The histories of a host share one budget. */
class EventHistoryTest {
  private static final int GROUPS = 100;
  private static final int FULL = 2_000;
  private static final int SHARE = EventBudget.EVENTS_MAX / GROUPS;

  private final EventBudget budget = new EventBudget();
  private int stored;
  private List<String> replaced = List.of();
  private final EventStore store =
      new EventStore() {
        @Override
        public void append(byte[] event) {
          stored++;
        }

        @Override
        public void replace(List<byte[]> events) {
          replaced = events.stream().map(event -> new String(event, UTF_8)).toList();
        }

        @Override
        public Future<List<byte[]>> read() {
          return Future.succeededFuture(List.of());
        }
      };
  private final List<EventHistory> histories =
      Stream.generate(() -> new EventHistory("n1", store, budget)).limit(GROUPS).toList();

  private static RaftEvent event(String nodeId, long timeMs) {
    return new RaftEvent()
        .setType(RaftEventType.LEADER_CHANGED)
        .setNodeId(nodeId)
        .setTimeMs(timeMs)
        .setNumber(timeMs);
  }

  private static List<RaftEvent> fill(EventHistory history) {
    for (int timeMs = 1; timeMs <= FULL + 1; timeMs++) {
      history.add(event("n1", timeMs));
    }
    return history.all();
  }

  @Test
  void aHistoryKeepsItsNewestShareWhileOthersUseUpTheBudget() {
    List<EventHistory> busy = histories.subList(0, EventBudget.EVENTS_MAX / FULL);
    busy.forEach(history -> assertThat(fill(history)).hasSize(FULL));

    List<RaftEvent> kept = fill(histories.get(GROUPS - 1));
    assertThat(kept.size()).isEqualTo(SHARE);
    assertThat(kept.get(SHARE - 1).getTimeMs()).isEqualTo(FULL + 1);

    busy.subList(0, 2).forEach(EventHistory::stop);
    assertThat(fill(histories.get(GROUPS - 2)).size()).isEqualTo(FULL);
  }

  @Test
  void aPurgeErasesTheTextOfAnAlarmAndAPeerDoesNotBringItBack() {
    EventHistory history = histories.get(0);
    RaftEvent alarm = event("n2", 1).setType(RaftEventType.ALARM_RAISED).setCause("secret");
    JsonArray recent = JsonArray.of(alarm.toJson(), event("n2", 2).setCause("elected").toJson());
    history.heard(recent);

    assertThat(history.purge()).isTrue();
    history.heard(recent);

    assertThat(history.all())
        .map(RaftEvent::getCause)
        .containsExactly("the cause was purged", "elected");
    assertThat(replaced).hasSize(2).noneMatch(event -> event.contains("secret"));
    assertThat(stored).isEqualTo(2);
  }

  @Test
  void anEventThatIsTooOldToKeepIsNotStoredAtEachReport() {
    JsonArray recent = new JsonArray();
    for (int timeMs = 1; timeMs <= FULL + 1; timeMs++) {
      recent.add(event("n2", timeMs).toJson());
    }
    histories.get(0).heard(recent);
    histories.get(0).heard(recent);

    assertThat(stored).isEqualTo(FULL + 1);
  }
}
