package io.vertxraft.app.testkit;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.CodecException;
import io.vertxraft.app.impl.model.KeyedWrite;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.service.IdempotencyKeys;
import io.vertxraft.app.impl.service.RetainedKey;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.testkit.impl.RecordedCall;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Checks that the next release recognizes the retry of a recorded write that has an idempotency
 * key, but no fingerprint.
 *
 * @param problems receives those of both an upgrade and a rollback, by name
 */
record KeyCheck(ModelRelease release, Model<?> next, BiConsumer<String, String> problems) {
  /** Returns the digests of those writes, in the order of the log. */
  static List<String> digestsOf(Model<?> model, List<RecordedCall> log) {
    return callsIn(log).stream()
        .map(call -> digestOf(model, KeyedWrite.parse(call.write()), true))
        .toList();
  }

  private static List<RecordedCall> callsIn(List<RecordedCall> log) {
    return log.stream()
        .filter(call -> call.write() != null && KeyedWrite.isIn(call.write()))
        .filter(call -> KeyedWrite.parse(call.write()).fingerprint().isEmpty())
        .toList();
  }

  /** Empty for a write that is removed or has another form, which other checks report. */
  private static String digestOf(Model<?> model, KeyedWrite keyed, boolean isExact) {
    try {
      Registered<?> type = model.tagged(Kind.WRITE, keyed.write().tag());
      return keyed.digest(type, isExact);
    } catch (CodecException | IllegalArgumentException unknown) {
      return "";
    }
  }

  /** Runs the check, given the recorded rows. */
  void run(ManagedState<?> rows) {
    List<RecordedCall> calls = callsIn(release.log);
    List<String> recorded = release.facts == null ? List.of() : release.facts.digests();
    if (recorded.isEmpty()) {
      compareRetained(calls, new IdempotencyKeys(rows));
    }
    for (int i = 0; i < recorded.size(); i++) {
      compare(KeyedWrite.parse(calls.get(i).write()), recorded.get(i), true);
    }
  }

  /** A record of release 0.0.10 has only the digests of the keys that it retains. */
  private void compareRetained(List<RecordedCall> calls, IdempotencyKeys keys) {
    // An earlier call with the same outcome may be from before an expiry of the key.
    Map<String, KeyedWrite> lastByName = new HashMap<>();
    for (RecordedCall call : calls) {
      KeyedWrite keyed = KeyedWrite.parse(call.write());
      RetainedKey first = keys.find(keyed.key());
      if (first != null && call.reply().equals(first.reply())) {
        lastByName.put(keyed.key(), keyed);
      }
    }
    for (KeyedWrite keyed : lastByName.values()) {
      RetainedKey first = keys.find(keyed.key());
      compare(keyed, first.digest(), first.isExact());
    }
  }

  private void compare(KeyedWrite keyed, String recorded, boolean isExact) {
    String digest = digestOf(next, keyed, isExact);
    if (!digest.isEmpty() && !recorded.isEmpty() && !digest.equals(recorded)) {
      String write = format("%s '%s'", Kind.WRITE, keyed.write().tag());
      problems.accept(
          "idempotency keys of " + write,
          format(
              "a recorded %s gets another digest, so its retry would be refused, and a new key"
                  + " would repeat its effect: keep its components and defaults, and let the"
                  + " handler add a default; or first send it withFingerprint for as long as keys"
                  + " are retained",
              write));
    }
  }
}
