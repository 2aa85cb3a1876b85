package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Bootstrap;
import io.vertxraft.Command;
import io.vertxraft.Member;
import io.vertxraft.NodeState;
import io.vertxraft.RaftException;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.memory.InMemoryNetwork;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.StorageException;
import io.vertxraft.tools.harness.Await;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A storage whose threads run out of memory fails, reports that, and can still be closed. */
class VitalThreadsTest {
  @TempDir Path directory;
  private final AtomicBoolean failsMeasurement = new AtomicBoolean();
  private final AtomicBoolean failsCompletion = new AtomicBoolean();
  private final Promise<Throwable> reported = Promise.promise();
  private LevelDbStorage storage;

  @BeforeEach
  void create() {
    storage =
        LevelDbStorage.create(
            TestLog.options(directory),
            home -> {
              if (isIdleCheck()) {
                exhaustOnce(failsMeasurement);
              }
              return Long.MAX_VALUE;
            });
  }

  @AfterEach
  void close() throws Exception {
    TestLog.await(storage.close());
  }

  private static boolean isIdleCheck() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getMethodName)
                    .dropWhile(name -> !name.equals("checkDiskSpace"))
                    .skip(1)
                    .findFirst())
        .equals(Optional.of("idle"));
  }

  private static void exhaustOnce(AtomicBoolean trigger) {
    if (trigger.getAndSet(false)) {
      throw new OutOfMemoryError("Java heap space");
    }
  }

  private GroupStorage openWithOneEntry() throws Exception {
    GroupStorage group =
        TestLog.await(
            storage.open(
                TestLog.GROUP,
                task -> {
                  exhaustOnce(failsCompletion);
                  task.run();
                }));
    group.failureHandler(reported::tryComplete);
    TestLog.await(group.write(TestLog.append(1, 1, 1, 9)));
    return group;
  }

  private void loseATaskOfTheWriter() {
    storage.change(
        null,
        opened -> null,
        (result, failure) -> {
          throw new OutOfMemoryError("Java heap space");
        });
  }

  private void assertFailed(GroupStorage group) throws Exception {
    assertThat(TestLog.await(reported.future()))
        .isInstanceOf(StorageException.class)
        .hasMessageContainingAll("OutOfMemoryError", "-Xmx");
    assertThatThrownBy(() -> TestLog.await(group.write(TestLog.append(3, 3, 1, 9))))
        .isInstanceOf(StorageException.class);
  }

  @Test
  void theWriterOutlivesASecondErrorWhileItLogsTheFirst() throws Exception {
    GroupCatalog catalog = TestLog.await(storage.catalog("c", "n1", Runnable::run));
    GroupStorage group = openWithOneEntry();
    TestLog.await(group.write(TestLog.append(2, 2, 1, 9)));
    Logger logger = Logger.getLogger(WriterThread.class.getName());
    Handler exhausted = new ExhaustedHandler();
    logger.addHandler(exhausted);
    try {
      loseATaskOfTheWriter();

      assertFailed(group);
    } finally {
      logger.removeHandler(exhausted);
    }
    assertThat(catalog.stalledNanos()).isEqualTo(Long.MAX_VALUE);
    TestLog.await(storage.close());
    create();
    assertThat(TestLog.open(storage).recovered().lastIndex()).isEqualTo(2);
  }

  @Test
  void anIdleWriterThatHasLostNothingContinues() throws Exception {
    GroupStorage group = openWithOneEntry();
    TestLog.await(group.read(1, 1, 1_000));

    failsMeasurement.set(true);
    Await.until("a measurement", () -> !failsMeasurement.get());

    TestLog.await(group.write(TestLog.append(2, 2, 1, 9)));
    assertThat(reported.future().isComplete()).isFalse();
  }

  @Test
  void aLostAcknowledgementFailsTheStorage() throws Exception {
    GroupStorage group = openWithOneEntry();
    failsCompletion.set(true);

    var unused = group.write(TestLog.append(2, 2, 1, 9));

    assertFailed(group);
  }

  @Test
  void aLostReadFailsTheStorage() throws Exception {
    GroupStorage group = openWithOneEntry();
    TestLog.await(group.write(TestLog.append(2, 2, 1, 9)));
    failsCompletion.set(true);

    var unused = group.read(1, 1, 1_000);

    assertFailed(group);
  }

  @Test
  void anIdleMemberFailsWithItsWriter() {
    Vertx vertx = Vertx.vertx();
    try {
      RaftOptions options =
          new RaftOptions()
              .setBootstrap(Bootstrap.AUTO)
              .setNodeId("n1")
              .addMember(new Member("n1", "127.0.0.1", 1));
      RaftNode node =
          RaftNode.create(
              vertx,
              options,
              StateMachine.of(Command::payload),
              storage,
              new InMemoryNetwork().transport());
      node.start().await();
      Await.until("a leader", () -> node.status().await().isLeaderReady());

      loseATaskOfTheWriter();

      Await.until("the failure", () -> node.status().await().getState() == NodeState.FAILED);
      assertThat(node.status().await().getFailure()).contains("OutOfMemoryError");
      assertThatThrownBy(node.apply(Buffer.buffer("a"))::await)
          .isInstanceOf(RaftException.Fatal.class);
      node.close().await();
    } finally {
      vertx.close().await();
    }
  }

  private static final class ExhaustedHandler extends Handler {
    @Override
    public void publish(LogRecord entry) {
      throw new OutOfMemoryError("Java heap space");
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
