package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.impl.model.Fork.Outcome;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.StateSize.Room;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.function.Function;
import java.util.function.Supplier;

/** Evaluates the writes that have an idempotency key. Confined to the state machine's context. */
final class KeyedWrites {
  private final Fork<?> fork;
  private final IdempotencyKeys keys;

  KeyedWrites(Fork<?> fork, IdempotencyKeys keys) {
    this.fork = fork;
    this.keys = keys;
  }

  /** Runs a write unless its key is retained, and returns effects of at most {@code bytesMax}. */
  Buffer evaluate(KeyedWrite keyed, Moment at, long sessionId, int bytesMax) {
    fork.begin(keyed.write().tag());
    Supplier<HandlerCall> calls = () -> fork.newCall(at, sessionId, false, bytesMax);
    Outcome outcome = once(keyed, calls.get(), call -> fork.replyTo(keyed.write(), call));
    CommandRefusedException refusal = fork.refusalIn(outcome, at);
    if (refusal != null && Fork.isFinal(refusal) && !keys.isRetained(keyed.key())) {
      // Otherwise a delayed attempt could succeed after its caller was refused.
      Buffer reply = refusal.toReply();
      outcome = once(keyed, calls.get(), call -> reply);
      refusal = fork.refusalIn(outcome, at);
    }
    return refusal == null
        ? fork.pending(outcome)
        : fork.onlyReply(refusal.toReply(), at, bytesMax);
  }

  private Outcome once(KeyedWrite keyed, HandlerCall context, Function<HandlerCall, Buffer> first) {
    return fork.run(
        context,
        Room.LIMIT,
        call -> {
          String digest = keyed.digest(fork.model().tagged(Kind.WRITE, keyed.write().tag()));
          Buffer reply = keys.replyTo(keyed.key(), digest);
          if (reply == null) {
            reply = first.apply(call);
            keys.add(
                keyed.key(), digest, reply, call.timeMs(), keyed.retentionMs(), call.effects());
          }
          return reply;
        });
  }
}
