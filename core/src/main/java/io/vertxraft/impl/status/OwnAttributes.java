package io.vertxraft.impl.status;

import java.util.Map;
import java.util.TreeMap;

/** The library's own attributes in the status of a member or a host. */
public final class OwnAttributes {
  /** The status attribute of a member or host that has begun to shut down. */
  public static final String STOPPING = "raft.stopping";

  /** The status attribute of a member or host whose orchestrator waits to stop it. */
  public static final String STOP_INTENT = "raft.stop-intent";

  /** The status attribute that says why a host with a new directory is not ready yet. */
  public static final String REFILLING = "raft.refilling";

  /** The status attribute with the number of replicas that a restarted host still recovers. */
  public static final String RECOVERING = "raft.recovering";

  /** The status attribute with the number of replicas whose recovery on that host has failed. */
  public static final String UNRECOVERED = "raft.unrecovered";

  /** The status attribute that says why an empty node waits for the creation of its group. */
  public static final String AWAITS_BOOTSTRAP = "raft.awaitsBootstrap";

  /** The status attribute with a digest of the components that an application discards. */
  public static final String DISCARDS = "raft.discards";

  /** The status attribute with a digest of the deadlines by which an application's rows expire. */
  public static final String EXPIRIES = "raft.expiries";

  /** The status attribute with advice that consoles show like a warning, and no check reads. */
  public static final String NOTICE = "raft.notice";

  /** The status attribute of a leader with the alarm {@code BACKLOG}, which names the work. */
  public static final String BACKLOG = "raft.backlog";

  /** The status attribute of such a leader if it has applied no write for seconds. */
  public static final String STALLED = "raft.stalled";

  /** The status attribute with a leader's log time, which only its clock knows between entries. */
  public static final String LOG_TIME_MS = "raft.logTimeMs";

  private OwnAttributes() {}

  /** Returns the attributes with a further one, unless its value is null. */
  public static Map<String, String> with(
      Map<String, String> attributes, String name, String value) {
    if (value == null) {
      return attributes;
    }
    Map<String, String> extended = new TreeMap<>(attributes);
    extended.put(name, value);
    return extended;
  }
}
