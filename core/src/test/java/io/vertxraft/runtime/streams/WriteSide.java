package io.vertxraft.runtime.streams;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertxraft.Codec;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftCommands;
import io.vertxraft.RaftSession;
import io.vertxraft.SessionOptions;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.impl.client.NetworkClient;
import io.vertxraft.runtime.ManualScheduler;
import io.vertxraft.runtime.MemorySnapshots.Fault;
import io.vertxraft.runtime.MemorySnapshots.Step;
import io.vertxraft.runtime.NodeFixture;
import io.vertxraft.runtime.SnapshotFixture;
import io.vertxraft.runtime.node.NodeRuntime;
import io.vertxraft.spi.ClientChannel;
import io.vertxraft.spi.ClientReply;
import io.vertxraft.spi.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;

/** A stream of the API to be written to, and what holds it up and fails it. */
abstract class WriteSide {
  private final String name;

  WriteSide(String name) {
    this.name = name;
  }

  /** Every stream that users of the API write to. */
  static Stream<WriteSide> all() {
    return Stream.concat(Stream.of(new SnapshotFile()), commandStreams());
  }

  static Stream<Commands> commandStreams() {
    return Stream.of(
        new Commands("a member's stream", side -> side.node),
        new Commands("a session's stream", Commands::session),
        new Commands("a client's stream", Commands::client),
        new Commands("a member's typed stream", side -> side.node, true),
        new Commands("a session's typed stream", Commands::session, true));
  }

  /** A stream that is full when it holds a few pieces of one byte, and read if it has a reader. */
  abstract WriteStream<Buffer> open();

  /** What is written stays where it is. */
  abstract void hold();

  /** It goes its way again. */
  abstract void release();

  /** Whatever serves the stream fails. */
  abstract void fail();

  abstract ManualScheduler scheduler();

  /** Runs everything that waits, and lets a little time pass. */
  void run() {
    pass(scheduler(), 100);
  }

  /** Lets time pass: a moment, or enough for whoever tries again to give up. */
  static void pass(ManualScheduler scheduler, long millis) {
    for (long i = 0; i < 20; i++) {
      scheduler.advance(millis * 50_000L);
    }
  }

  @Override
  public String toString() {
    return name;
  }

  private static final class SnapshotFile extends WriteSide {
    private final SnapshotFixture fixture = new SnapshotFixture();
    private final List<SnapshotWriter> writers = new ArrayList<>();
    private final Promise<Void> saved = Promise.promise();

    SnapshotFile() {
      super("a file of a snapshot");
    }

    @Override
    WriteStream<Buffer> open() {
      fixture.ledger.saving =
          writer -> {
            writers.add(writer);
            return saved.future();
          };
      fixture.start().commands(1, 3);
      fixture.save();
      return writers.get(0).file("state").setWriteQueueMaxSize(3);
    }

    @Override
    void hold() {
      fixture.base.snapshots.fault(Step.APPEND, Fault.HANGS);
    }

    @Override
    void release() {
      fixture.base.snapshots.noFaults();
      fixture.base.snapshots.release();
    }

    @Override
    void fail() {
      saved.tryFail("the state machine gives up");
    }

    @Override
    ManualScheduler scheduler() {
      return fixture.base.scheduler;
    }
  }

  /** Commands to a group of one, by whatever takes them. */
  static final class Commands extends WriteSide {
    /** More than any test holds a stream up. */
    static final long PATIENCE_MS = 10_000;

    private final NodeFixture fixture = new NodeFixture();
    private final Function<Commands, RaftCommands> caller;
    private final boolean typed;
    private NodeRuntime node;

    Commands(String name, Function<Commands, RaftCommands> caller) {
      this(name, caller, false);
    }

    Commands(String name, Function<Commands, RaftCommands> caller, boolean typed) {
      super(name);
      this.caller = caller;
      this.typed = typed;
    }

    private RaftCommands session() {
      Future<RaftSession> session = node.session(quick());
      fixture.scheduler.run();
      return session.result();
    }

    private RaftCommands client() {
      return new NetworkClient(
          fixture.scheduler,
          quick(),
          new ClientChannel() {
            @Override
            public Future<ClientReply> send(String nodeId, ClientRequest request, long timeoutMs) {
              return node.serve(request);
            }

            @Override
            public Future<Void> close() {
              return Future.succeededFuture();
            }
          });
    }

    private static SessionOptions quick() {
      return new SessionOptions().setApplyTimeoutMs(PATIENCE_MS);
    }

    /** An open stream that nobody reads yet. */
    WriteStream<Buffer> stream(CommandStreamOptions options) {
      return stream(options, fixture.scheduler);
    }

    /** The same, for a reader on a context of its own. */
    WriteStream<Buffer> stream(CommandStreamOptions options, Executor reader) {
      node = fixture.lead(NodeFixture.options(1));
      RaftCommands commands = caller.apply(this);
      fixture.scheduler.callFrom(reader == null ? fixture.scheduler : reader);
      return typed
          ? commands.typed(Codec.buffer(), Codec.buffer()).commandStream(options)
          : commands.commandStream(options);
    }

    @Override
    WriteStream<Buffer> open() {
      WriteStream<Buffer> stream = stream(new CommandStreamOptions().setCommandsMax(4));
      @SuppressWarnings("unchecked")
      ReadStream<Buffer> replies = (ReadStream<Buffer>) stream;
      replies.handler(reply -> {});
      return stream;
    }

    @Override
    void hold() {
      fixture.diskIsStuck = true;
    }

    @Override
    void release() {
      fixture.diskIsStuck = false;
      fixture.sync();
    }

    @Override
    void fail() {
      node.close();
      pass(fixture.scheduler, 2 * PATIENCE_MS);
    }

    @Override
    ManualScheduler scheduler() {
      return fixture.scheduler;
    }
  }
}
