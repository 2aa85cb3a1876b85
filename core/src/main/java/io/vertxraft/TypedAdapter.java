package io.vertxraft;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.codec.CommandDecoding;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.process.OutOfMemory;
import io.vertxraft.impl.state.Thrown;
import java.lang.System.Logger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Adapts a {@link TypedStateMachine} to {@link StateMachine}. */
final class TypedAdapter<C, R> implements StateMachine {
  private static final Logger LOG = Logs.of(TypedAdapter.class);

  private final Codec<C> commandCodec;
  private final Codec<C> earlierCommandCodec;
  private final Codec<R> replyCodec;
  private final TypedStateMachine<C, R> stateMachine;

  TypedAdapter(Codec<C> commandCodec, Codec<R> replyCodec, TypedStateMachine<C, R> stateMachine) {
    this.commandCodec = JsonCodec.forCommands(Objects.requireNonNull(commandCodec, "commandCodec"));
    this.earlierCommandCodec = JsonCodec.ofEarlierReleases(commandCodec);
    this.replyCodec = JsonCodec.forReplies(Objects.requireNonNull(replyCodec, "replyCodec"));
    this.stateMachine = Objects.requireNonNull(stateMachine, "stateMachine");
  }

  /** Its message quotes at most the caller's own query, so a client may see it. */
  private static final class QueryFailure extends CodecException implements Thrown.Public {
    private static final long serialVersionUID = 1L;

    QueryFailure(String message, Exception cause) {
      super(message, false, cause);
    }
  }

  TypedStateMachine<C, R> stateMachine() {
    return stateMachine;
  }

  @Override
  public Future<List<Buffer>> apply(List<Command> batch) {
    List<Buffer> replies = new ArrayList<>(batch.size());
    for (Command command : batch) {
      replies.add(apply(command));
    }
    return Future.succeededFuture(replies);
  }

  private Buffer apply(Command command) {
    try {
      stateMachine.advanceTo(command.timeMs());
      if (command.isSessionEnd()) {
        stateMachine.sessionEnded(command.sessionId(), command.index());
      }
    } catch (Throwable t) {
      throw new CommandFailedException(command, t);
    }
    return command.isNotification() ? null : decodeAndApply(command);
  }

  private Buffer decodeAndApply(Command command) {
    C decoded;
    try {
      decoded = commandCodec.decode(command.payload());
    } catch (Exception e) {
      OutOfMemory.rethrowFrom(e);
      return undecodable(command, e);
    }
    R reply;
    try {
      reply = stateMachine.apply(decoded, command);
    } catch (CommandRefusedException e) {
      return e.toReply();
    } catch (Throwable t) {
      throw new CommandFailedException(command, t);
    }
    try {
      return Objects.requireNonNull(replyCodec.encode(reply), "the codec returned null");
    } catch (Exception e) {
      OutOfMemory.rethrowFrom(e);
      LOG.log(
          Logger.Level.WARNING,
          "the command at log index {0} is applied, but its reply cannot be encoded: {1}",
          command.index(),
          e);
      return TypedReplies.replyUnwritable(command.index());
    }
  }

  /** Releases that did not validate commands skipped these, and their logs must replay alike. */
  private Buffer undecodable(Command command, Exception cause) {
    if (command.isValidated()) {
      String what =
          format("the codec of %s cannot decode it: %s", stateMachine.getClass().getName(), cause);
      throw new CommandFailedException(command, new CodecException(what, false, cause));
    }
    warnOfSkip(command.index(), cause);
    return TypedReplies.commandUnreadable(command.index());
  }

  private static void warnOfSkip(long index, Exception cause) {
    LOG.log(
        Logger.Level.WARNING,
        "the command at log index {0} was not validated and cannot be decoded, so it is skipped: {1}",
        index,
        cause);
  }

  @Override
  public long wakeAtMs() {
    return stateMachine.wakeAtMs();
  }

  @Override
  public boolean wantsSessionEnds() {
    return stateMachine.wantsSessionEnds();
  }

  @Override
  public int applicationVersion() {
    return stateMachine.applicationVersion();
  }

  @Override
  public CommandValidator commandValidator() {
    return new Validator();
  }

  private final class Validator implements CommandValidator, CommandDecoding {
    @Override
    public int validate(Buffer command) throws Exception {
      return stateMachine.requiredVersion(commandCodec.decode(command));
    }

    @Override
    public boolean isSkipped(long index, Buffer command) {
      try {
        earlierCommandCodec.decode(command);
        return false;
      } catch (Exception e) {
        warnOfSkip(index, e);
        return true;
      }
    }

    @Override
    public Buffer skippedReply(long index) {
      return TypedReplies.commandUnreadable(index);
    }
  }

  @Override
  public Future<Long> stateChecksum() {
    return stateMachine.stateChecksum();
  }

  @Override
  public Future<Void> destroy() {
    return stateMachine.destroy();
  }

  @Override
  public Future<Buffer> query(Buffer query) {
    C decoded;
    try {
      decoded = commandCodec.decode(query);
    } catch (Exception e) {
      return Future.failedFuture(
          new QueryFailure("the state machine cannot decode the query: " + e, e));
    }
    R answer = stateMachine.query(decoded);
    try {
      return Future.succeededFuture(replyCodec.encode(answer));
    } catch (Exception e) {
      LOG.log(Logger.Level.WARNING, "the answer to a query cannot be encoded", e);
      return Future.failedFuture(
          new QueryFailure("the state machine cannot encode its answer: " + Thrown.name(e), e));
    }
  }

  @Override
  public Changes changes(Buffer query, long fromIndex, int bytesMax) {
    C decoded;
    try {
      decoded = commandCodec.decode(query);
    } catch (Exception e) {
      throw new QueryFailure("the state machine cannot decode the watch's query: " + e, e);
    }
    return stateMachine.changes(decoded, fromIndex, bytesMax);
  }

  @Override
  public Future<Long> durableAppliedIndex() {
    return stateMachine.durableAppliedIndex();
  }

  @Override
  public Future<Void> saveSnapshot(SnapshotWriter writer) {
    return stateMachine.saveSnapshot(writer);
  }

  @Override
  public Future<Void> loadSnapshot(SnapshotReader reader) {
    return stateMachine.loadSnapshot(reader);
  }
}
