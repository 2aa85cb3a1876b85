package io.vertxraft.coordination.sim;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.SnapshotReader;
import io.vertxraft.StateMachine;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.state.CoordinationStateMachine;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.testkit.impl.ChainHash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Replays the committed log for the oracles, as soon as the first member applies it. It takes one
 * operation at a time, adds a wake-up for each due time and often restores itself from a snapshot.
 * None of that may make a difference, so each member is compared with it.
 */
final class Replay {
  private static final int SNAPSHOT_EVERY = 16;

  /**
   * One operation, session end or wake-up.
   *
   * @param op null for a session end or a wake-up, like {@code reply}
   * @param before the revision before the step
   * @param after the revision after it
   */
  record Step(Command command, Op op, Reply reply, long before, long after) {
    boolean changed() {
      return after != before;
    }

    boolean replied(Reply.Status status) {
      return reply != null && reply.status() == status;
    }
  }

  private record Fingerprint(long checksum, long snapshotHash) {}

  private final Run run;
  private final EntryCodec codec = new EntryCodec("replay");
  private final List<Consumer<Step>> observers = new ArrayList<>();
  private final Map<Long, Buffer> replies = new HashMap<>();
  private final Map<Long, Fingerprint> states = new HashMap<>();
  private CoordinationStateMachine state = new CoordinationStateMachine(Run.ELECTION_TIMEOUT_MS);
  private long index;
  private long term;
  private long revision;

  Replay(Run run) {
    this.run = run;
  }

  void observe(Consumer<Step> observer) {
    observers.add(observer);
  }

  /** Reads the newest state. */
  <T> List<T> query(Query<T> query) {
    return page(query).items();
  }

  private <T> Page<T> page(Query<T> query) {
    return Page.decode(query, state.query(query.encode(null)).result());
  }

  /** Returns the state machine for one life of a member. */
  StateMachine member(String nodeId, long eventBytesMax) {
    CoordinationStateMachine own =
        new CoordinationStateMachine(Run.ELECTION_TIMEOUT_MS, eventBytesMax);
    return new DelegatingStateMachine(own) {
      @Override
      public Future<List<Buffer>> apply(List<Command> batch) {
        try {
          Future<List<Buffer>> answers = super.apply(batch);
          replay(batch);
          compare(nodeId, own, batch, answers.result());
          return answers;
        } catch (RuntimeException e) {
          run.loop.fail(Rule.REPLICAS.name(), nodeId + " cannot apply " + batch, e);
          throw e;
        }
      }

      @Override
      public Future<Void> loadSnapshot(SnapshotReader reader) {
        run.reached(Mark.SNAPSHOT_LOADED);
        return super.loadSnapshot(reader);
      }
    };
  }

  private void compare(
      String nodeId, CoordinationStateMachine own, List<Command> batch, List<Buffer> answers) {
    for (int i = 0; i < batch.size(); i++) {
      Command command = batch.get(i);
      run.check(
          command.isNotification() || answers.get(i).equals(replies.get(command.index())),
          Rule.REPLICAS,
          "%s replies differently at index %d",
          nodeId,
          command.index());
    }
    long last = batch.get(batch.size() - 1).index();
    run.check(
        fingerprint(own, last).equals(states.get(last)),
        Rule.REPLICAS,
        "%s is in another state at index %d",
        nodeId,
        last);
  }

  private static Fingerprint fingerprint(CoordinationStateMachine machine, long at) {
    return new Fingerprint(
        machine.stateChecksum().result(),
        at % SNAPSHOT_EVERY == 0 ? ChainHash.bytes(machine.snapshotBytes().getBytes()) : 0);
  }

  private void replay(List<Command> batch) {
    long known = index;
    for (Command command : batch) {
      if (command.index() > known) {
        index = command.index();
        replay(command);
        states.put(index, fingerprint(state, index));
        if (index % SNAPSHOT_EVERY == 0) {
          state = CoordinationStateMachine.restore(state.snapshotBytes(), Run.ELECTION_TIMEOUT_MS);
        }
      }
    }
  }

  private void replay(Command command) {
    LogEntry entry = codec.encode(index, command.term(), EntryType.COMMAND, new byte[0]);
    if (command.term() != term) {
      // A term skips revisions, which is a step of its own.
      term = command.term();
      step(
          Command.wakeUp(entry)
              .withFormatVersion(command.formatVersion())
              .withTimeMs(page(new Query.Summary()).timeMs()),
          null);
    }
    while (state.wakeAtMs() <= command.timeMs()) {
      step(
          Command.wakeUp(entry)
              .withFormatVersion(command.formatVersion())
              .withTimeMs(state.wakeAtMs()),
          null);
    }
    if (command.isNotification()) {
      step(command, null);
      return;
    }
    Buffer reply = Buffer.buffer();
    for (Op op : Protocol.decode(command.payload())) {
      byte[] bytes = Protocol.encode(List.of(op)).getBytes();
      Command single = new Command(entry, bytes, 0, bytes.length, command.sessionId());
      reply.appendBuffer(
          step(single.withFormatVersion(command.formatVersion()).withTimeMs(command.timeMs()), op));
    }
    replies.put(index, reply);
  }

  private Buffer step(Command command, Op op) {
    Buffer answer = state.apply(List.of(command)).result().get(0);
    long before = revision;
    revision = page(new Query.Summary()).revision();
    Reply reply = op == null ? null : Protocol.decodeReplies(answer).get(0);
    Step step = new Step(command, op, reply, before, revision);
    observers.forEach(observer -> observer.accept(step));
    return answer;
  }
}
