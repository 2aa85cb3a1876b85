package io.vertxraft.coordination.impl.client;

/** The times at which a job is due, in milliseconds since the epoch. */
public interface Schedule {
  /** Returns the last due time at or before a time, or 0 if there is none. */
  long lastMs(long atMs);

  /** Returns the first due time after a time, or {@link Long#MAX_VALUE} if there is none. */
  long nextMs(long afterMs);
}
