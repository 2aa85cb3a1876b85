package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Idempotent;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.model.Fork.Outcome;
import io.vertxraft.app.impl.model.KeyedWrite.Scoping;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.StateSize.Room;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.RetainedKey;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import java.util.function.Function;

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
    String name = keyed.nameIn(keys, isExact(keyed, at));
    RetainedKey first = keys.find(name);
    HandlerCall call = fork.newCall(at, sessionId, false, bytesMax);
    Outcome outcome =
        first == null
            ? firstUse(keyed, name, call, same -> fork.replyTo(keyed.write(), same))
            : fork.run(call, Room.LIMIT, same -> repeat(keyed, first, at));
    CommandRefusedException refusal = fork.refusalIn(outcome, at);
    // The other writes of an applyEach may have taken the room.
    boolean isCrowdedOut = call.effects().isFull() && bytesMax < at.entryBytesMax();
    if (refusal != null && Fork.isFinal(refusal) && first == null && !isCrowdedOut) {
      // Otherwise a delayed attempt could succeed after its caller was refused.
      Buffer reply = refusal.toReply();
      outcome = firstUse(keyed, name, fork.newCall(at, sessionId, false, bytesMax), same -> reply);
      refusal = fork.refusalIn(outcome, at);
    }
    return refusal == null
        ? fork.pending(outcome)
        : fork.onlyReply(refusal.toReply(), at, bytesMax);
  }

  private static boolean isExact(KeyedWrite keyed, Moment at) {
    return ModelCapability.EXACT_KEYS.isIn(at.formatVersion())
        && keyed.scoping() != Scoping.UNSTATED;
  }

  private Outcome firstUse(
      KeyedWrite keyed, String name, HandlerCall context, Function<HandlerCall, Buffer> handler) {
    return fork.run(
        context,
        Room.LIMIT,
        call -> {
          requireOptions(keyed, call.moment());
          boolean isExact = isExact(keyed, call.moment());
          String digest = keyed.digest(typeOf(keyed), isExact);
          Buffer reply = handler.apply(call);
          RetainedKey key = new RetainedKey(isExact, digest, keyed.fingerprint(), reply);
          keys.add(name, key, call.timeMs(), keyed.retentionMs(), call.effects());
          return keyed.wantsOutcome() ? Replies.asOutcome(reply, false) : reply;
        });
  }

  private Buffer repeat(KeyedWrite keyed, RetainedKey first, Moment at) {
    requireOptions(keyed, at);
    if (first.isErased()) {
      throw new CommandRefusedException(
          Idempotent.REPLY_ERASED,
          "the idempotency key was used, and its reply has been erased: look up the result, because"
              + " a new key could repeat the effect");
    } else if (!keyed.repeats(first, typeOf(keyed))) {
      throw new CommandRefusedException(
          Idempotent.KEY_REUSED,
          "the idempotency key was used for another write: use a new key for each request");
    }
    return keyed.wantsOutcome() ? Replies.asOutcome(first.reply(), true) : first.reply();
  }

  private static void requireOptions(KeyedWrite keyed, Moment at) {
    if (keyed.hasOptions() && !isExact(keyed, at)) {
      throw new NeedsUpgrade(
          "withFingerprint and withOutcome need " + ModelCapability.EXACT_KEYS.remedy());
    }
  }

  private Registered<?> typeOf(KeyedWrite keyed) {
    return fork.model().tagged(Kind.WRITE, keyed.write().tag());
  }
}
