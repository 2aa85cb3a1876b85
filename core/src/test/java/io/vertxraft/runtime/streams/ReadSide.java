package io.vertxraft.runtime.streams;

import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Command;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.MemorySnapshots.Fault;
import io.vertxraft.runtime.MemorySnapshots.Step;
import io.vertxraft.runtime.SnapshotFixture;
import io.vertxraft.runtime.events.EventHub;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** A stream of the API to be read, and what makes it go on, end and fail. */
abstract class ReadSide {
  /** Bytes that the reader of a snapshot gives at a time. */
  private static final int PIECE = 512 * 1024;

  private final String name;
  ManualScheduler scheduler;

  /** The context of the reader, if it is another one than the scheduler's. */
  Executor reader;

  ReadSide(String name) {
    this.name = name;
  }

  /** Every stream that users of the API read. */
  static Stream<ReadSide> all() {
    return Stream.concat(
        Stream.of(new Events(), new Feed(), new SnapshotFile()),
        WriteSide.commandStreams().map(Replies::new));
  }

  /** The stream, which gives "1" to {@code items} as they are wanted, and then nothing. */
  abstract ReadStream<?> open(int items);

  /** Nothing comes after the items. */
  abstract void end();

  /** Nothing comes any more because of a failure; false if these streams never fail. */
  abstract boolean fail();

  /** An item in words. */
  abstract String text(Object item);

  /** From now on calls come from the reader's context, if it has one. */
  void from(Executor context) {
    if (context != null) {
      scheduler.callFrom(context);
    }
  }

  /** Runs everything that waits, and lets a little time pass. */
  void run() {
    WriteSide.pass(scheduler, 100);
  }

  @Override
  public String toString() {
    return name;
  }

  private static final class Events extends ReadSide {
    private final EventHub hub = new EventHub();

    Events() {
      super("events");
    }

    @Override
    ReadStream<?> open(int items) {
      scheduler = new ManualScheduler();
      ReadStream<RaftEvent> stream = hub.subscribe(reader == null ? scheduler : reader);
      for (int i = 1; i <= items; i++) {
        hub.publish(new RaftEvent().setType(RaftEventType.STARTED).setCause("" + i));
      }
      return stream;
    }

    @Override
    void end() {
      hub.close();
    }

    @Override
    boolean fail() {
      return false;
    }

    @Override
    String text(Object item) {
      return ((RaftEvent) item).getCause();
    }
  }

  private static final class Feed extends ReadSide {
    private final SnapshotFixture fixture = new SnapshotFixture();
    private int items;

    Feed() {
      super("what is applied");
    }

    @Override
    ReadStream<?> open(int items) {
      this.items = items;
      scheduler = fixture.base.scheduler;
      fixture.start().commands(1, items);
      from(reader);
      return fixture.node.committed(1);
    }

    @Override
    void end() {
      fixture.node.close();
      WriteSide.pass(scheduler, 10_000);
    }

    @Override
    boolean fail() {
      fixture.base.stateMachine =
          StateMachine.of(
              command -> {
                throw new IllegalStateException("broken");
              });
      fixture.commands(items + 1, items + 1);
      return true;
    }

    @Override
    String text(Object item) {
      return ((Command) item).payload().toString().substring(1);
    }
  }

  private static final class SnapshotFile extends ReadSide {
    private final SnapshotFixture fixture = new SnapshotFixture();
    private final List<SnapshotReader> readers = new ArrayList<>();

    SnapshotFile() {
      super("a file of a snapshot");
    }

    @Override
    ReadStream<?> open(int items) {
      scheduler = fixture.base.scheduler;
      Buffer content = Buffer.buffer(new byte[items * PIECE]);
      for (int i = 1; i <= items; i++) {
        content.setByte((i - 1) * PIECE, (byte) i);
      }
      Map<String, Buffer> files = new LinkedHashMap<>();
      files.put("state", content);
      fixture.ledger.loading =
          reader -> {
            readers.add(reader);
            return Promise.<Void>promise().future();
          };
      fixture.diskHas(1, 3);
      fixture.base.snapshots.put(fixture.head(3, 1), files);
      fixture.start();
      return readers.get(0).file("state");
    }

    @Override
    void end() {
      // Files do by themselves.
    }

    @Override
    boolean fail() {
      fixture.base.snapshots.fault(Step.READ, Fault.FAILS);
      return true;
    }

    @Override
    String text(Object item) {
      return "" + ((Buffer) item).getByte(0);
    }
  }

  /** The replies of a stream of commands. */
  private static final class Replies extends ReadSide {
    private final WriteSide.Commands commands;
    private WriteStream<Buffer> stream;

    Replies(WriteSide.Commands commands) {
      super("replies of " + commands);
      this.commands = commands;
    }

    @Override
    ReadStream<?> open(int items) {
      scheduler = commands.scheduler();
      stream = commands.stream(new CommandStreamOptions(), reader);
      for (int i = 1; i <= items; i++) {
        stream.write(Buffer.buffer("" + i));
      }
      return (ReadStream<?>) stream;
    }

    @Override
    void end() {
      stream.end();
    }

    @Override
    boolean fail() {
      run();
      commands.fail();
      stream.write(Buffer.buffer("too late"));
      WriteSide.pass(scheduler, 2 * WriteSide.Commands.PATIENCE_MS);
      return true;
    }

    @Override
    String text(Object item) {
      return item.toString();
    }
  }
}
