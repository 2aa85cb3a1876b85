package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.managed.DiscardedValues;
import io.vertxraft.app.impl.managed.ManagedState;
import io.vertxraft.logging.Logs;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * The entries with which a leader adapts the state to its release: it declares its types, and from
 * its first call on deletes the values that it discards. Confined to the state machine's context.
 */
final class Declarations {
  private static final System.Logger LOG = Logs.of(Declarations.class);

  /** Every transport carries such an entry. */
  private static final int DECLARATION_BYTES = 16 * 1024;

  private final Replica<?> fork;
  private final ManagedState<?> rows;

  /** Null until the first call. */
  private DiscardedValues discarded;

  /** The paths whose values are deleted, and which are not declared as discarded yet. */
  private Map<String, String> deleted = new TreeMap<>();

  private volatile boolean isDeleting;

  Declarations(Replica<?> fork) {
    this.fork = fork;
    this.rows = fork.managed();
  }

  /** Returns whether {@link #next} has values to delete; may be called on any thread. */
  boolean isDeleting() {
    return isDeleting;
  }

  /** Returns the effects of the next entry that must precede a call, or null. */
  byte[] beforeCall(int entryBytesMax) {
    if (discarded != null) {
      return null;
    }
    if (rows.types().undeclared().isEmpty()) {
      discarded = new DiscardedValues(rows);
    }
    return next(entryBytesMax);
  }

  /** Returns the effects of the next entry, or null if there is nothing to do. */
  byte[] next(int entryBytesMax) {
    if (!hasDeletions() && rows.types().undeclared().isEmpty()) {
      return null;
    }
    EffectsWriter out = EffectsWriter.unlimited("(types)");
    if (!hasDeletions()) {
      declareSome(new TreeMap<>(rows.types().undeclared()), out);
    } else if (discarded.isDone()) {
      LOG.log(
          System.Logger.Level.INFO,
          "the discarded values are deleted: {0}",
          deleted.keySet().toString());
      declareSome(deleted, out);
    } else {
      discarded.deleteSome(out, entryBytesMax);
      deleted = discarded.isDone() ? discarded.deleted() : deleted;
    }
    isDeleting = hasDeletions();
    return out.finish(fork.revisions(), Buffer.buffer(0));
  }

  private boolean hasDeletions() {
    return discarded != null && !(discarded.isDone() && deleted.isEmpty());
  }

  /** Removes as many kinds as fit into an entry, and declares them. */
  private void declareSome(Map<String, String> kinds, EffectsWriter out) {
    Map<String, String> declared = new TreeMap<>();
    Iterator<Map.Entry<String, String>> rest = kinds.entrySet().iterator();
    while (rest.hasNext() && out.length() < DECLARATION_BYTES) {
      Map.Entry<String, String> each = rest.next();
      out.declare(each.getKey(), each.getValue());
      declared.put(each.getKey(), each.getValue());
      rest.remove();
    }
    rows.declare(declared);
  }
}
