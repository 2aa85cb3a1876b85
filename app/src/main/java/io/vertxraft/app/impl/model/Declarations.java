package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.evolution.DiscardedValues;
import io.vertxraft.app.impl.rows.ManagedState;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries that a leader writes without a call: it declares the types of its release, and
 * carries out a requested deletion of discarded values. Confined to the state machine's context.
 */
final class Declarations {
  /** Every transport carries such an entry. */
  static final int ENTRY_BYTES = 16 * 1024;

  private static final String TAG = "(types)";

  private final Replica<?> fork;
  private final ManagedState<?> rows;

  Declarations(Replica<?> fork) {
    this.fork = fork;
    this.rows = fork.managed();
  }

  /** Returns the effects of the next entry that must precede a call, or null. */
  byte[] beforeCall() {
    if (rows.types().undeclared().isEmpty()) {
      return null;
    }
    EffectsWriter out = EffectsWriter.unlimited(TAG);
    declareSome(rows.types().undeclared(), out);
    return out.finish(fork.revisions(), Buffer.buffer(0));
  }

  /** Returns the effects of the next entry, or null if there is nothing to do. */
  byte[] next(int entryBytesMax) {
    DiscardedValues deletion = rows.runningDeletion();
    if (deletion == null) {
      return beforeCall();
    }
    EffectsWriter out = EffectsWriter.unlimited(TAG);
    if (deletion.hasExaminedAll()) {
      deletion.declared(declareSome(deletion.undeclared(), out));
    } else {
      deletion.deleteSome(out, entryBytesMax);
    }
    return out.finish(fork.revisions(), Buffer.buffer(0));
  }

  /** Declares as many kinds as fit into an entry, and returns them. */
  private Map<String, String> declareSome(Map<String, String> kinds, EffectsWriter out) {
    Map<String, String> declared = new TreeMap<>();
    Iterator<Map.Entry<String, String>> rest = kinds.entrySet().iterator();
    while (rest.hasNext() && out.length() < ENTRY_BYTES) {
      Map.Entry<String, String> each = rest.next();
      out.declare(each.getKey(), each.getValue());
      declared.put(each.getKey(), each.getValue());
    }
    rows.declare(declared);
    return declared;
  }
}
