package io.vertxraft.testkit.impl.sim;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandStream;
import io.vertxraft.CommandStreamOptions;
import io.vertxraft.RaftClient;
import io.vertxraft.RaftCommands;
import io.vertxraft.SessionOptions;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.HashMap;
import java.util.Map;

/**
 * Clients that write bursts of commands into streams, and open a new stream after a failure.
 * Commands are numbered within their stream, so the log shows the order of application.
 */
final class SimStreams {
  /** Distinct from the numbers of other clients. */
  private static final int FIRST_CLIENT = 1_000;

  /** An otherwise unused register, so that no history has to explain it. */
  private static final int KEY = 3 << 28;

  private static final long GAP_NANOS_MEAN = 200_000_000;
  private static final long PAUSE_NANOS_MEAN = 500_000_000;
  private static final int BURST_MAX = 12;

  private final SimLoop loop;
  private final SessionOptions options;
  private final SimRandom random;
  private final Map<Long, Place> places = new HashMap<>();
  private int streams;
  private boolean stopped;

  /** A command's stream and its position in it, from 1. */
  private record Place(int stream, long number) {}

  /**
   * Creates idle writers.
   *
   * @param options the options for writers that open their own sessions
   */
  SimStreams(SimLoop loop, SessionOptions options) {
    this.loop = loop;
    this.options = options;
    this.random = loop.random("streams");
  }

  /** Begins to write, over the client or over a session of its own. */
  void start(SimContext context, RaftClient client) {
    context.after(1 + random.exponential(PAUSE_NANOS_MEAN), () -> begin(context, client));
  }

  private void begin(SimContext context, RaftClient client) {
    if (stopped) {
      return;
    }
    if (random.chance(0.5)) {
      new Writer(context, client, client).write();
    } else {
      client
          .session(options)
          .onSuccess(session -> new Writer(context, client, session).write())
          .onFailure(cause -> start(context, client));
    }
  }

  /** Writes nothing more. */
  void stop() {
    stopped = true;
  }

  /** The writer of one stream. */
  private final class Writer {
    private final SimContext context;
    private final CommandStream stream;
    private final int id = ++streams;
    private long written;
    private long lastIndex;
    private boolean failed;

    Writer(SimContext context, RaftClient client, RaftCommands commands) {
      this.context = context;
      this.stream =
          commands
              .commandStream(new CommandStreamOptions().setCommandsMax((int) random.between(1, 30)))
              .handler(this::answered)
              .exceptionHandler(
                  cause -> {
                    failed = true;
                    start(context, client);
                  });
    }

    void write() {
      for (long left = random.between(1, BURST_MAX); left > 0 && !failed && !stopped; left--) {
        if (!stream.writeQueueFull()) {
          SimCommand command =
              new SimCommand(Operation.PUT, FIRST_CLIENT + id, ++written, KEY, written, 0, 0);
          places.put(command.payloadHash(), new Place(id, written));
          stream.write(command.encode());
        }
      }
      if (!failed && !stopped) {
        context.after(1 + random.exponential(GAP_NANOS_MEAN), this::write);
      }
    }

    private void answered(Buffer reply) {
      long index = SimReply.decode(reply).index();
      if (index <= lastIndex) {
        loop.fail(
            "R-01",
            format(
                "a stream's command was applied at %d, and the one before it at %d",
                index, lastIndex),
            null);
      }
      lastIndex = index;
      loop.reached(WorldMark.STREAM_ANSWERED);
    }
  }

  /**
   * Checks that the log holds a prefix of each stream, in write order.
   *
   * @return a description of the violation, or null
   */
  String disorder(CommitLedger ledger) {
    Map<Integer, Long> last = new HashMap<>();
    for (long index = ledger.next(ledger.startIndex());
        index <= ledger.lastIndex();
        index = ledger.next(index)) {
      Place place = ledger.isCommand(index) ? places.get(ledger.payloadHashAt(index)) : null;
      if (place != null) {
        long before = last.getOrDefault(place.stream(), 0L);
        if (place.number() != before + 1) {
          return format(
              "entry %d is command %d of stream %d, and the one before it is command %d",
              index, place.number(), place.stream(), before);
        }
        last.put(place.stream(), place.number());
      }
    }
    return null;
  }
}
