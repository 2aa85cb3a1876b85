package io.vertxraft.testkit.impl.spec;

/**
 * A log entry as a trace shows it.
 *
 * @param index place in the log, from 1
 * @param term term of the leader that created it
 * @param hash stands for the command: equal hashes mean equal commands
 * @param members its configuration, or null
 */
public record TraceEntry(long index, long term, String hash, TraceMembers members) {
  /** Creates an entry without a configuration. */
  public TraceEntry(long index, long term, String hash) {
    this(index, term, hash, null);
  }

  @Override
  public String toString() {
    return index + "/t" + term + ":" + (members == null ? hash : members);
  }
}
