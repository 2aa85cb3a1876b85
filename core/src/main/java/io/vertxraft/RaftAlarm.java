package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.codegen.json.annotations.JsonGen;
import io.vertx.core.json.JsonObject;

/**
 * A persistent problem on a member. An alarm is raised once and cleared once, however long it
 * lasts. The log, {@linkplain RaftStatus#getAlarms() status}, events, health checks and console all
 * report the same alarms with the same text.
 */
@DataObject
@JsonGen(publicConverter = false)
public class RaftAlarm {
  /**
   * This member has known no leader for ten election timeouts (thirty after startup), so it cannot
   * serve writes.
   */
  public static final String NO_LEADER = "NO_LEADER";

  /** The {@linkplain #getPeerId() peer} has not responded to messages for 20 election timeouts. */
  public static final String PEER_UNREACHABLE = "PEER_UNREACHABLE";

  /** A state machine call has been running for seconds and is blocking all later calls. */
  public static final String STATE_MACHINE_SLOW = "STATE_MACHINE_SLOW";

  /**
   * This member's storage directory is new or an outdated copy, although the group has data. The
   * member does not vote until it has caught up.
   */
  public static final String DISK_FORGOT = "DISK_FORGOT";

  /**
   * A node with the id of the {@linkplain #getPeerId() peer} belongs to another group of the same
   * name. Its messages are ignored.
   */
  public static final String OTHER_GROUP = "OTHER_GROUP";

  /**
   * A peer ignores this process, because it has a member's id but does not answer at that member's
   * address. It is a copy, belongs to another deployment, or has moved without notice. The text has
   * the command that would admit it.
   */
  public static final String DUPLICATE_NODE = "DUPLICATE_NODE";

  /**
   * This member belongs to a group that was bootstrapped by mistake beside an existing one, and has
   * accepted commands in it. It acknowledges nothing any more, and keeps its data.
   */
  public static final String SECOND_GROUP = "SECOND_GROUP";

  /**
   * This member's group and another of the same name both acknowledge writes, and one was started
   * with a member of the other in its list. Only an operator can choose between them.
   */
  public static final String SPLIT_BRAIN = "SPLIT_BRAIN";

  /**
   * The group has no identity, or a voter is not bound to its storage directory, so a member that
   * loses its disk can make the group lose writes. Earlier releases have started such groups. The
   * alarm ends once all members run together.
   */
  public static final String MEMBERS_UNBOUND = "MEMBERS_UNBOUND";

  /** The state machine's latest snapshot has failed, so the log is not compacted. */
  public static final String SNAPSHOT_FAILING = "SNAPSHOT_FAILING";

  /**
   * The JSON of a model's write or query omits a field that is not {@code transient}, so calls that
   * would lose its value fail.
   */
  public static final String DATA_NOT_SAVED = "DATA_NOT_SAVED";

  /**
   * A handler of a transactional or managed model has thrown an exception in the last ten minutes.
   * Its call was undone, and the member keeps running.
   */
  public static final String HANDLER_FAILED = "HANDLER_FAILED";

  /**
   * In the last ten minutes, a call of a transactional model has dropped a stored value of a
   * component that the leader's or the caller's release lacks. The call has succeeded.
   */
  public static final String COMPONENT_DROPPED = "COMPONENT_DROPPED";

  /** A unique index has duplicates, which a release without that index has stored. */
  public static final String INDEX_DUPLICATES = "INDEX_DUPLICATES";

  /** The expiry of a map with rows is new or changed, and removes nothing until it is confirmed. */
  public static final String EXPIRY_UNCONFIRMED = "EXPIRY_UNCONFIRMED";

  /** The oldest due task of a tag has waited for over a minute for its attempt or its result. */
  public static final String TASKS_LATE = "TASKS_LATE";

  /**
   * The clock of a transactional model's leader differs from a quorum's by over 30 s, or the clocks
   * of no quorum agree that closely.
   */
  public static final String CLOCK_SKEW = "CLOCK_SKEW";

  /** A peer certificate expires within weeks, has expired, or is unusable. */
  public static final String CERTIFICATE_EXPIRES = "CERTIFICATE_EXPIRES";

  /** This member's own certificate is untrusted or denied, or its deny list is unusable. */
  public static final String CERTIFICATE_TRUST = "CERTIFICATE_TRUST";

  /** This member accepts plain text beside TLS, which is meant only for a migration. */
  public static final String TLS_OPTIONAL = "TLS_OPTIONAL";

  /**
   * Critical: this member's replies or state differ from those of other members at the same log
   * index, or it is replacing a state that has a corrupt file. See {@link
   * RaftNode#checkReplicas()}.
   */
  public static final String STATE_DIVERGED = "STATE_DIVERGED";

  /**
   * The {@linkplain #getPeerId() peer} of a {@link RaftHost} has another election timeout or clock
   * drift bound, so the groups that they share do not quiesce.
   */
  public static final String TIMING_DIFFERS = "TIMING_DIFFERS";

  /**
   * The registry of a cluster of hosts has no quorum or awaits a bootstrap, so groups cannot be
   * created or destroyed.
   */
  public static final String REGISTRY_UNAVAILABLE = "REGISTRY_UNAVAILABLE";

  /** More than one group in a cluster of hosts has the same id, and calls reach either of them. */
  public static final String DUPLICATE_GROUP = "DUPLICATE_GROUP";

  /**
   * Groups of a cluster of hosts lack a replica, depend on one zone or are missing from their
   * store. The registry's leader raises it; see {@link RegistryStatus#gaps()}.
   */
  public static final String REPLICATION_GAP = "REPLICATION_GAP";

  /**
   * This witness retains more than half of {@link RaftOptions#getWitnessLogBytesMax()} for data
   * members that are behind. At the limit, writes that need it fail.
   */
  public static final String WITNESS_LOG = "WITNESS_LOG";

  /** The disk of this member or {@link RaftHost} is too full to accept entries. */
  public static final String DISK_FULL = "DISK_FULL";

  /**
   * The state of a model, or the sum of the states on a {@link RaftHost}, has reached 80 % of the
   * limit of its {@linkplain RaftOptions#getStateBytesMax() heap} or of its volume.
   */
  public static final String STATE_LIMIT = "STATE_LIMIT";

  /**
   * On this leader, writes or timers have waited for two seconds, or writes are rejected because
   * they would wait too long. The text has their numbers.
   */
  public static final String BACKLOG = "BACKLOG";

  private String code;
  private String peerId;
  private String text;
  private long ageMs;

  /** Returns whether an alarm with this code means that the member's data cannot be trusted. */
  public static boolean isCritical(String code) {
    return STATE_DIVERGED.equals(code)
        || SECOND_GROUP.equals(code)
        || SPLIT_BRAIN.equals(code)
        || DUPLICATE_GROUP.equals(code);
  }

  /** Creates an empty alarm. */
  public RaftAlarm() {}

  /** Copies an alarm. */
  public RaftAlarm(RaftAlarm other) {
    this(other.toJson());
  }

  /** Reads the JSON form. */
  public RaftAlarm(JsonObject json) {
    RaftAlarmConverter.fromJson(json, this);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    RaftAlarmConverter.toJson(this, json);
    return json;
  }

  /**
   * Returns the alarm code: one of the constants of this class, or an unknown code from a newer
   * member.
   */
  public String getCode() {
    return code;
  }

  /** Sets {@link #getCode()}. */
  public RaftAlarm setCode(String code) {
    this.code = code;
    return this;
  }

  /** Returns the id of the peer concerned, or null. */
  public String getPeerId() {
    return peerId;
  }

  /** Sets {@link #getPeerId()}. */
  public RaftAlarm setPeerId(String peerId) {
    this.peerId = peerId;
    return this;
  }

  /** Returns the condition, its cause and the remedy. */
  public String getText() {
    return text;
  }

  /** Sets {@link #getText()}. */
  public RaftAlarm setText(String text) {
    this.text = text;
    return this;
  }

  /** Returns the milliseconds since the condition began, which is before the alarm was raised. */
  public long getAgeMs() {
    return ageMs;
  }

  /** Sets {@link #getAgeMs()}. */
  public RaftAlarm setAgeMs(long ageMs) {
    this.ageMs = ageMs;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
