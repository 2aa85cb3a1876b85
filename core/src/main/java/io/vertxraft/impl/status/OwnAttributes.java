package io.vertxraft.impl.status;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The status values that are sent as attributes, because 0.0.10 reads them there. {@code
 * RaftStatus} and {@code HostStatus} offer most as typed values. Add none: a new value is an
 * ordinary property of a status.
 */
public final class OwnAttributes {
  /** The attribute of a member or host that has begun to shut down. */
  public static final String STOPPING = "raft.stopping";

  /** The attribute of a member or host whose orchestrator waits to stop it. */
  public static final String STOP_INTENT = "raft.stop-intent";

  /** The attribute that says why a host with a new directory is not ready yet. */
  public static final String REFILLING = "raft.refilling";

  /** The attribute with the number of replicas that a restarted host still recovers. */
  public static final String RECOVERING = "raft.recovering";

  /** The attribute with the number of replicas whose recovery on that host has failed. */
  public static final String UNRECOVERED = "raft.unrecovered";

  /** The attribute that says why an empty node waits for the creation of its group. */
  public static final String AWAITS_BOOTSTRAP = "raft.awaitsBootstrap";

  /** The attribute with a digest of the components that an application discards. */
  public static final String DISCARDS = "raft.discards";

  /** The attribute with a digest of the deadlines by which an application's rows expire. */
  public static final String EXPIRIES = "raft.expiries";

  /** The attribute with advice that consoles show like a warning, and no check reads. */
  public static final String NOTICE = "raft.notice";

  /** The attribute of a leader with the alarm {@code BACKLOG}, which names the work. */
  public static final String BACKLOG = "raft.backlog";

  /** The attribute of such a leader if it has applied no write for seconds. */
  public static final String STALLED = "raft.stalled";

  /** The attribute with a leader's log time, which only its clock knows between entries. */
  public static final String LOG_TIME_MS = "raft.logTimeMs";

  private OwnAttributes() {}

  /** Publishes that a member or host has begun to shut down. */
  public static void announceStop(BiConsumer<String, String> advertise) {
    advertise.accept(STOPPING, "true");
  }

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
