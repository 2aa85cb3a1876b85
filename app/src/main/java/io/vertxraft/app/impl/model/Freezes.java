package io.vertxraft.app.impl.model;

import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.rows.Base;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.state.StateAccount;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Decides when a leader moves the changes of a container to files. The decision is a log entry, so
 * all members freeze at the same index. Thread-safe.
 */
record Freezes(Layering layering, StateAccount account) {
  private static final String TAG = "(freeze)";

  /** A large container collects this part of its size, so that a flush still fills its layers. */
  private static final int PART_OF_CONTAINER = 200;

  /** Fewer changes than this part of the smallest container are not worth a flush. */
  private static final int PART_OF_SMALLEST = 4;

  private static final int SEGMENTS_PER_REWRITE = 4;

  /** A state that has files cannot do without them, even if a member has stated no volume. */
  private boolean isAllowed(ManagedState<?> rows, int formatVersion) {
    return ModelCapability.LAYERS.isIn(formatVersion)
        && (layering.isEager()
            || account.allowsFiles()
            || rows.sum(table -> table.hasFiles() ? 1 : 0) > 0);
  }

  /** Returns the end of the message about a full heap. */
  String remedy(int formatVersion) {
    return !ModelCapability.LAYERS.isIn(formatVersion) && account.allowsFiles()
        ? "; rows can move to disk from " + ModelCapability.LAYERS.remedy()
        : "";
  }

  /** Returns the heap that freezes could free. */
  long freeableBytes(ManagedState<?> rows, int formatVersion) {
    return isAllowed(rows, formatVersion) ? rows.sum(this::freeableBytes) : 0;
  }

  private long freeableBytes(Table table) {
    long bytes = table.heapBytes();
    long least = layering.containerBytesMin() / (table.hasFiles() ? PART_OF_SMALLEST : 1);
    return bytes > least ? bytes : 0;
  }

  private long dueBytes(Table table) {
    if (!table.hasFiles() && !layering.isEager()) {
      return 0;
    }
    long wanted = Math.max(layering.changesBytesMax(), table.totalBytes() / PART_OF_CONTAINER);
    return table.heapBytes() >= Layering.batchBytes(wanted, account) ? freeableBytes(table) : 0;
  }

  /** Returns the container to freeze next, if any. */
  Optional<String> due(ManagedState<?> rows, int formatVersion) {
    ToLongFunction<Table> urgency = account.isCrowded() ? this::freeableBytes : this::dueBytes;
    if (rows.sum(urgency) == 0 || !isAllowed(rows, formatVersion)) {
      return Optional.empty();
    }
    return rows.byName().entrySet().stream()
        .max(Map.Entry.comparingByValue(Comparator.comparingLong(urgency)))
        .map(Map.Entry::getKey);
  }

  /** Freezes a container of a fork and returns the effects, or returns null if none is due. */
  byte[] next(Replica<?> fork) {
    Optional<String> container = due(fork.managed(), fork.revisions().formatVersion());
    if (container.isEmpty()) {
      return null;
    }
    EffectsWriter out = EffectsWriter.unlimited(TAG);
    out.freeze(container.get(), Rewrite.NONE);
    fork.managed().freeze(container.get(), Rewrite.NONE);
    return out.finish(fork.revisions(), Fork.NO_REPLY);
  }

  /**
   * Returns the first part of a rewrite of all files. Each is short, because flushes wait for it.
   */
  Rewrite firstRewrite(ManagedState<?> rows) {
    long partBytes = (long) SEGMENTS_PER_REWRITE * layering.sizes().segmentBytes();
    return new Rewrite(
        0, 1 + (int) (rows.sum(table -> table.hasFiles() ? table.totalBytes() : 0) / partBytes));
  }

  /**
   * Has one part of the files written again, in the current entry.
   *
   * @return false, without a change, while this member is writing another part
   */
  boolean rewrite(ManagedState<?> rows, Rewrite part, RowChanges effects) {
    Map<String, Table> layered = rows.byName();
    layered.values().removeIf(table -> !table.hasFiles());
    if (layered.values().stream()
        .flatMap(table -> table.trees().stream())
        .anyMatch(tree -> tree.base().filter(Base::isRewriting).isPresent())) {
      return false;
    }
    for (String container : layered.keySet()) {
      effects.freeze(container, part);
      rows.freeze(container, part);
    }
    return true;
  }
}
