package io.vertxraft.scenarios.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Backup;
import io.vertxraft.Consistency;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.StateMachine;
import io.vertxraft.scenarios.ApplicationGroup;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** A running member streams a backup. */
class BackupTest {
  private static final String PADDING = " ".repeat(300_000);

  private final ApplicationGroup group = new ApplicationGroup();
  private final Buffer received = Buffer.buffer();
  private Future<Void> saveMayEnd = Future.succeededFuture();

  /** Its state is its commands, joined. */
  private StateMachine journal(String id) {
    StringBuilder state = new StringBuilder();
    return new DelegatingStateMachine(
        StateMachine.of(
            command -> {
              state.append(command.payload());
              return null;
            })) {
      @Override
      public Future<Void> saveSnapshot(SnapshotWriter writer) {
        Buffer content = Buffer.buffer(state + PADDING);
        return saveMayEnd.compose(v -> writer.write(content));
      }
    };
  }

  private Future<Void> read(Backup backup) {
    Promise<Void> ended = Promise.promise();
    backup
        .exceptionHandler(ended::fail)
        .endHandler(ended::complete)
        .handler(received::appendBuffer);
    return ended.future();
  }

  private String stateInArchive() throws IOException {
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(received.getBytes()))) {
      assertThat(zip.getNextEntry().getName()).isEqualTo("manifest");
      assertThat(zip.getNextEntry().getName()).startsWith("files/");
      return new String(zip.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
  }

  @Test
  void aLaggingFollowersBackupHasEveryAcknowledgedWrite() throws IOException {
    group.options.getSnapshots().setEntriesMin(1_000);
    group.startAll(this::journal);
    group.apply("n1", "a");
    group.world.machine("n3").freeze(TimeUnit.MILLISECONDS.toNanos(300));
    Future<Buffer> write = group.node("n1").apply(Buffer.buffer("b"));
    Future<Backup> backup = write.compose(acknowledged -> group.node("n3").backup());

    group.await(read(group.await(backup)));

    assertThat(stateInArchive()).isEqualTo("ab");
  }

  @Test
  void aSnapshotThatBeganBeforeTheCallIsNotUsed() throws IOException {
    group.startAll(this::journal);
    group.apply("n1", "a");
    Promise<Void> slow = Promise.promise();
    saveMayEnd = slow.future();
    group.node("n3").snapshot();
    group.run(200);
    group.apply("n1", "b");
    Future<Backup> backup = group.node("n3").backup();
    group.run(500);
    slow.complete();

    group.await(read(group.await(backup)));

    assertThat(stateInArchive()).isEqualTo("ab");
  }

  @Test
  void aPausedBackupOutlivesItsSnapshot() throws IOException {
    group.startAll(this::journal);
    group.apply("n1", "a");
    Backup backup = group.await(group.node("n1").backup());
    Future<Void> ended = read((Backup) backup.pause());
    backup.fetch(3);
    for (int i = 0; i < 4; i++) {
      group.apply("n1", "later");
      assertThat(group.await(group.node("n1").snapshot()).getOutcome())
          .isEqualTo(SnapshotOutcome.TAKEN);
    }
    assertThat(received.length()).isBetween(1, PADDING.length() / 2);

    backup.resume();
    group.await(ended);

    assertThat(stateInArchive()).isEqualTo("a");
  }

  @Test
  void withoutAQuorumOnlyALocalBackupSucceeds() throws IOException {
    group.startAll(this::journal);
    group.apply("n1", "a");
    group.crash("n2");
    group.crash("n3");

    assertThat(group.failure(group.node("n1").backup())).isInstanceOf(Rejected.class);
    group.await(read(group.await(group.node("n1").backup(Consistency.LOCAL))));

    assertThat(stateInArchive()).isEqualTo("a");
  }

  @Test
  void openBackupsAreLimitedAndReleasedByClosingOrNeglect() {
    group.startAll(this::journal);
    List<Backup> open = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      open.add(group.await(group.node("n1").backup()));
    }
    assertThat(group.failure(group.node("n1").backup())).hasMessageContaining("4 backups");

    open.get(0).close();
    group.await(group.node("n1").backup());
    assertThat(group.failure(read(open.get(0)))).hasMessageContaining("closed");

    group.run(301_000);
    assertThat(group.failure(read(open.get(1)))).hasMessageContaining("not read");
    group.await(group.node("n1").backup());
  }

  @Test
  void aBackupFailsWhenItsNodeCloses() {
    group.startAll(this::journal);
    Backup backup = group.await(group.node("n2").backup());
    Future<Void> ended = read((Backup) backup.pause());
    backup.fetch(1);

    group.await(group.node("n2").close());

    assertThat(group.failure(ended)).isInstanceOf(Rejected.class);
  }

  @Test
  void aStateMachineWithoutSnapshotsHasNoBackup() {
    group.startAll(id -> StateMachine.of(command -> null));

    assertThat(group.failure(group.node("n1").backup()))
        .isInstanceOf(UnsupportedOperationException.class);
  }
}
