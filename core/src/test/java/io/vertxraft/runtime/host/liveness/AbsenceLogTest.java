package io.vertxraft.runtime.host.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertxraft.impl.host.Absence;
import io.vertxraft.spi.EventStore;
import io.vertxraft.spi.RaftScheduler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

class AbsenceLogTest {
  private long nowMs = 100_000;
  private List<byte[]> marks = List.of();

  private final RaftScheduler clock =
      (RaftScheduler)
          Proxy.newProxyInstance(
              RaftScheduler.class.getClassLoader(),
              new Class<?>[] {RaftScheduler.class},
              (proxy, method, args) ->
                  method.getName().equals("nanoTime") ? nowMs * 1_000_000 : nowMs);

  private final EventStore store =
      new EventStore() {
        @Override
        public void append(byte[] event) {}

        @Override
        public void mark(byte[] record) {
          marks = List.of(record);
        }

        @Override
        public Future<List<byte[]>> read() {
          return Future.succeededFuture(marks);
        }
      };

  private AbsenceLog log = new AbsenceLog(clock, store, 100);

  private void run(int ticks, long gapMs) {
    for (int i = 0; i < ticks; i++) {
      nowMs += gapMs;
      log.ran();
    }
  }

  @Test
  void aFirstStartAndShortDelaysAreNoAbsences() {
    run(50, 100);
    run(5, 900);
    assertThat(log.attribute()).isNull();
  }

  @Test
  void aRestartLastsFromTheLastMarkToTheStart() {
    run(55, 100);
    nowMs += 10_000;
    log = new AbsenceLog(clock, store, 100);

    assertThat(log.attribute())
        .isEqualTo(JsonArray.of(new Absence(false, 105_000, 115_500).toJson()).encode());
  }

  @Test
  void onlyTheLastPausesAreKept() {
    run(100, 6_000);

    assertThat(new JsonArray(log.attribute()))
        .hasSize(8)
        .endsWith(new Absence(true, nowMs - 6_000, nowMs).toJson());
  }
}
