package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.examples.kv.KvMain;
import io.vertxraft.tools.harness.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.zip.ZipOutputStream;

/**
 * Records the baseline of the release on the class path. The script {@code record} runs it in an
 * empty working directory.
 */
public final class Recorder {
  /** A stopping leader may wait longer than the short timers for a successor that stops too. */
  private static final int ATTEMPTS_MAX = 8;

  private final Path baseline;

  private Recorder(Path baseline) {
    this.baseline = baseline;
  }

  public static void main(String[] arguments) throws Exception {
    // Running members would keep the JVM alive after a failure.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              thread.getThreadGroup().uncaughtException(thread, failure);
              System.exit(1);
            });
    Recorder recorder = new Recorder(Path.of(arguments[0]));
    recorder.recordCluster(KeyValueGroup::new);
    recorder.recordCluster(RestoredGroup::new);
    recorder.recordCluster(ForcedGroup::new);
    recorder.recordCluster(WitnessedGroup::new);
    recorder.recordCluster(KeyValueShards::new);

    recorder.recordCluster(StockApps::new);
    recorder.recordCluster(ParcelApps::new);
    recorder.recordCluster(InvitationApps::new);
    recorder.recordCluster(Coordinators::new);
    ShipmentRecorder.record(Vertx.vertx(), recorder.baseline);
    recorder.recordBundle();
    System.exit(0);
  }

  /** Writes a history to a new cluster, and returns the sessions that a test can retry. */
  private JsonArray writeArchive(Supplier<Cluster> kind) throws Exception {
    for (int attempt = 1; ; attempt++) {
      Cluster writer = kind.get();
      Path archive = baseline.resolve(writer.file("members.zip"));
      Files.createDirectories(archive.getParent());
      Path written = Path.of(writer.file("written-" + attempt));
      writer.start(written, Cluster.INITIAL_MEMBERS);
      JsonArray sessions = writer.write();
      boolean timersArePending;
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
        List<String> ids = writer.recordedIds();
        // The copy of an idle member is what a kill would leave.
        Cluster.zip(zip, written, ids.get(ids.size() - 1));
        writer.stop(writer.runningIds());
        timersArePending = writer.timersArePending();
        for (String id : ids.subList(0, ids.size() - 1)) {
          Cluster.zip(zip, written, id);
        }
      }
      writer.close();
      if (timersArePending) {
        return sessions;
      }
      assertThat(attempt).as("timers may have fired; use an idle machine").isLessThan(ATTEMPTS_MAX);
    }
  }

  private void recordCluster(Supplier<Cluster> kind) throws Exception {
    JsonArray sessions = writeArchive(kind);

    Cluster reader = kind.get();
    Path archive = baseline.resolve(reader.file("members.zip"));
    if (reader.getClass() == KeyValueGroup.class || reader instanceof WitnessedGroup) {
      JsonObject histories = StoredHistories.read(archive, Path.of(reader.file("stored")));
      Files.writeString(
          archive.resolveSibling(StoredHistories.FILE), histories.encodePrettily() + "\n");
    }
    reader.open(archive, Path.of(reader.file("read")));
    JsonObject content = reader.read().put("sessions", sessions);
    Files.writeString(archive.resolveSibling("members.json"), content.encodePrettily() + "\n");
    reader.close();
  }

  /** Records the bundle of a group under load whose leader's process has been killed. */
  private void recordBundle() throws Exception {
    List<String> ids = Cluster.INITIAL_MEMBERS;
    List<String> members = ids.stream().map(id -> id + "=127.0.0.1:" + FreePorts.next()).toList();
    List<Http> ports = ids.stream().map(id -> new Http(FreePorts.next())).toList();
    List<Process> processes = new ArrayList<>();
    try {
      for (int i = 0; i < ids.size(); i++) {
        List<String> words = new ArrayList<>(List.of("java", "-XX:TieredStopAtLevel=1", "-cp"));
        words.addAll(List.of(System.getProperty("java.class.path"), KvMain.class.getName()));
        words.addAll(
            List.of(
                "--bootstrap", "auto", "--id", ids.get(i), "--members", String.join(",", members)));
        words.addAll(List.of("--http", "127.0.0.1:" + ports.get(i).port(), "--data", ids.get(i)));
        processes.add(new ProcessBuilder(words).inheritIO().start());
      }
      ports.forEach(member -> member.get("/health"));
      int leader =
          Calls.retried(
              () ->
                  ids.indexOf(
                      ports.get(0).get("/raft/api/v1/explain").json().getString("leaderId")));
      Http survivor = ports.get((leader + 1) % ids.size());
      load(survivor);
      processes.get(leader).destroyForcibly().waitFor();
      load(survivor);
      Buffer bundle = survivor.get("/raft/api/v1/diagnostics.zip").body();
      Files.write(baseline.resolve("bundle.zip"), bundle.getBytes());
    } finally {
      processes.forEach(Process::destroyForcibly);
    }
  }

  /** Writes for long enough to fill the charts. */
  private static void load(Http member) {
    for (int i = 0; i < 100; i++) {
      member.served("PUT", "/kv/key-" + i, "value");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }
}
