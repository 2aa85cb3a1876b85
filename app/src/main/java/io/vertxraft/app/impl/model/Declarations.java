package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.evolution.RecordedExpiries;
import io.vertxraft.app.impl.index.DeclaredIndexes.Placed;
import io.vertxraft.app.impl.service.Expiry;
import io.vertxraft.app.impl.state.DiscardedValues;
import io.vertxraft.app.impl.state.ManagedState;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries that a leader writes without a call: it declares the types and expiries of its
 * release, and carries out a requested deletion of discarded values. Confined to the state
 * machine's context.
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

  /** Returns what a leader with these rows must declare before a call; on any thread. */
  static Map<String, String> due(ManagedState<?> rows) {
    Map<String, String> types = rows.types().undeclared();
    List<Placed> expiries = new Expiry(rows).recordable();
    if (expiries.isEmpty()) {
      return types;
    }
    Map<String, String> all = new TreeMap<>(types);
    all.putAll(RecordedExpiries.recording(expiries));
    return all;
  }

  /** Returns the effects of the next entry that must precede a call, or null. */
  byte[] beforeCall() {
    Map<String, String> due = due(rows);
    if (due.isEmpty()) {
      return null;
    }
    EffectsWriter out = EffectsWriter.unlimited(TAG);
    declareSome(due, out);
    return out.finish(fork.revisions(), Buffer.buffer(0));
  }

  /** Returns the effects of the next entry of a running deletion, or null if there is none. */
  byte[] nextOfDeletion(int entryBytesMax) {
    DiscardedValues deletion = rows.runningDeletion();
    if (deletion == null) {
      return null;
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
