package io.vertxraft.impl.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.tools.harness.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProcessWatchTest {
  private final Logger backend = Logger.getLogger(ProcessWatchTest.class.getName());
  private final System.Logger log = Logs.of(ProcessWatchTest.class);

  @AfterEach
  void restoreLogging() {
    backend.setFilter(null);
  }

  @Test
  void the_watch_survives_a_failed_measurement_and_a_broken_log() {
    backend.setFilter(
        entry -> {
          throw new NoClassDefFoundError("Could not initialize class ZoneInfoFile");
        });
    AtomicInteger calls = new AtomicInteger();
    ProcessWatch watch =
        new ProcessWatch(
            () -> {
              if (calls.getAndIncrement() == 0) {
                throw new InternalError("Unable to open directory /proc/self/fd");
              }
              return new JvmStatistics(-1, 16, 16, -1, -1);
            },
            log);

    Await.until(() -> watch.ask().openFiles() == 16);
  }

  @Test
  void a_shortage_of_descriptors_is_logged_when_it_starts_and_ends() {
    List<String> lines = new CopyOnWriteArrayList<>();
    backend.setFilter(entry -> !lines.add(entry.getMessage()));
    ProcessWatch watch = new ProcessWatch(JvmStatistics::read, log);

    watch.checkFiles(-1, -1);
    List.of(99, 100, 99, 100, 50, 50).forEach(open -> watch.checkFiles(open, 100));

    assertThat(lines).hasSize(2);
    assertThat(lines.get(0)).startsWith("all 100 file descriptors").contains("ulimit -n");
    assertThat(lines.get(1)).isEqualTo("file descriptors are free again: 50 of 100 are in use");
  }
}
