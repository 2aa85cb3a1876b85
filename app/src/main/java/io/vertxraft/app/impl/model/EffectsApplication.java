package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.app.impl.model.Timers.Timer;
import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.layers.Rewrite;
import io.vertxraft.impl.state.ConvertingState.ConversionFailure;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Applies the effects of one call to a replica. It runs no code of the application. */
final class EffectsApplication implements Effects.Sink {
  private final Replica<?> replica;
  private final ManagedState<?> rows;
  private final long index;
  private final boolean changesRows;
  private final StartCheck check;
  private final Consumer<Table> onFrozen;

  /** Null unless a snapshot or a long query reads the rows. */
  private final RowChanges counter;

  /** Null while nothing is declared. */
  private Map<String, String> declared;

  private EffectsApplication(
      Replica<?> replica,
      long index,
      boolean changesRows,
      StartCheck check,
      Consumer<Table> onFrozen) {
    this.replica = replica;
    this.rows = replica.managed();
    this.index = index;
    this.changesRows = changesRows;
    this.check = check;
    this.onFrozen = onFrozen;
    this.counter = changesRows ? rows.readers().counter() : rows.readers().counterBeforeAdoption();
  }

  /**
   * Returns the reply.
   *
   * @param evaluated the rows after the call if this member has evaluated it, so that its state and
   *     its fork keep sharing their memory; otherwise null
   * @param onFrozen takes each container that the call freezes
   * @throws ConversionFailure if this member's classes do not fit the types that are declared
   */
  static Buffer apply(
      Replica<?> replica,
      Command command,
      ManagedState.Version evaluated,
      StartCheck check,
      Consumer<Table> onFrozen) {
    EffectsApplication effects =
        new EffectsApplication(replica, command.index(), evaluated == null, check, onFrozen);
    if (evaluated != null) {
      replica.managed().adopt(evaluated);
    }
    return Effects.read(command.payloadView(), effects);
  }

  @Override
  public void put(String container, byte[] key, byte[] value) {
    if (counter != null) {
      counter.put(container, key, value);
    }
    if (changesRows) {
      rows.put(container, key, value);
    }
  }

  @Override
  public void clear(String container, byte[] low, byte[] high) {
    if (counter != null) {
      counter.clear(container, low, high);
    }
    if (changesRows) {
      rows.clear(container, low, high);
    }
  }

  /**
   * The entry changes the container no further, so a leader's adopted rows have this base on top.
   */
  @Override
  public void freeze(String container, Rewrite rewrite) {
    if (counter != null) {
      counter.freeze(container, rewrite);
    }
    if (changesRows) {
      rows.freeze(container, rewrite);
    }
    onFrozen.accept(rows.table(container));
  }

  @Override
  public void addTimer(long id, long dueMs, String tag, byte[] payload) {
    replica.timers().add(new Timer(id, dueMs, index, tag, payload));
  }

  @Override
  public void removeTimer(long id) {
    replica.timers().remove(id);
  }

  @Override
  public void emit(long revision, String tag, byte[] payload) {
    replica.events().add(new EventLog.Entry(revision, index, tag, payload));
  }

  @Override
  public void releaseEvents() {
    replica.events().release();
  }

  @Override
  public void declare(String path, String kind) {
    declared = declared == null ? new TreeMap<>() : declared;
    declared.put(path, kind);
  }

  @Override
  public void end(String tag, long revision, long lastCall, long lastTimer) {
    replica.revisions().advanceTo(revision, lastCall, lastTimer);
    if (declared != null) {
      rows.declare(declared);
      StartCheck.requireFit(rows.types().conflict());
      check.declared(rows);
    } else {
      // A declaration may span several entries, so only the next call shows that it is complete.
      rows.endDeclaration();
      check.changed(rows);
    }
  }
}
