package io.vertxraft.examples.benchmark.storage;

import io.vertxraft.protocol.LogEntry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs a log on a dedicated thread. An event loop must not block on a disk, so this handoff is
 * needed for a fair comparison with a storage that has its own thread.
 */
final class ThreadedLog implements LogUnderTest {
  private final LogUnderTest log;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  ThreadedLog(LogUnderTest log) {
    this.log = log;
  }

  @Override
  public String name() {
    return log.name();
  }

  @Override
  public void append(List<LogEntry> entries) throws Exception {
    thread
        .submit(
            () -> {
              log.append(entries);
              return null;
            })
        .get();
  }

  @Override
  public void close() throws IOException {
    thread.shutdown();
    log.close();
  }
}
