package io.vertxraft.app.impl.service;

import io.vertxraft.app.impl.rows.RowChanges;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.state.EvaluatingState.Moment;

/** Rows that the leader removes without a call, in the order of their deadlines. */
public interface DueRows {
  /** Returns the {@link #weightOf} all rows, whether they are due or not. */
  long weight();

  /** Removes one that is due; returns false if there is none. */
  boolean removeNext(Moment at, RowChanges effects);

  /** Returns the work of removing a table's rows: 1 for each row, and for each KiB. */
  static long weightOf(Table table) {
    return table.rows().size() + table.bytes() / 1024;
  }
}
