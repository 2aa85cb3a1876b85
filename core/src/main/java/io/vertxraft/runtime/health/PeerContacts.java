package io.vertxraft.runtime.health;

import io.vertxraft.Member;
import io.vertxraft.PeerContact;
import io.vertxraft.consensus.Quorum;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.Speakers;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.peers.CurrentMembers;
import io.vertxraft.spi.RaftScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Tracks when each peer last sent a message of any type, and why it is unreachable. Confined to the
 * node's context.
 */
public final class PeerContacts {
  /** The connectivity of one peer. */
  private static final class Contact {
    private boolean made;
    private long heardAt;

    /** The incarnations seen in the peer's messages. */
    private Speakers speakers = Speakers.NONE;

    /** Whether the peer has announced its shutdown, and when that ends at the latest. */
    private boolean stopped;

    private long stoppedBy;

    private boolean troubled;
    private long troubledSince;
  }

  /** Bounds the memory that messages from non-members can take. */
  private static final int CONTACTS_MAX = 64;

  private static final long CANDIDATE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final MemberContext parts;
  private final RaftScheduler scheduler;
  private final RaftCore core;
  private final UnaryOperator<String> dropped;
  private final Map<String, Contact> contacts = new TreeMap<>();

  /** Creates the contacts; {@code dropped} returns why a member's messages are dropped, or null. */
  PeerContacts(MemberContext parts, UnaryOperator<String> dropped) {
    this.parts = parts;
    this.scheduler = parts.scheduler();
    this.core = parts.core();
    this.dropped = dropped;
  }

  /** Records an admitted message from a peer. */
  public void heard(String from, Origin origin) {
    long now = scheduler.nanoTime();
    Contact contact = contacts.get(from);
    if (contact == null && contacts.size() < CONTACTS_MAX) {
      contact = of(from);
    }
    if (contact != null) {
      contact.made = true;
      contact.stopped &= now - contact.stoppedBy < 0;
      contact.heardAt = now;
      contact.speakers = contact.speakers.heard(origin.incarnation(), now);
    }
  }

  /** Records that a peer has announced its shutdown, or its start. */
  public void stopped(String member, boolean stopped) {
    Contact contact = contacts.get(member);
    if (contact != null) {
      contact.stopped = stopped;
      // A graceful shutdown takes at most three election timeouts; a later message is a start.
      contact.stoppedBy = scheduler.nanoTime() + 4 * parts.electionTimeoutNanos();
    }
  }

  /** Returns whether a member has announced its shutdown, and is not known to run again. */
  private boolean isStopped(String member) {
    Contact contact = contacts.get(member);
    return contact != null && contact.stopped;
  }

  /**
   * Returns whether a peer is reachable, has not announced its shutdown, and has sent a message
   * within the last election timeout.
   */
  public boolean isResponsive(String peer) {
    return trouble(peer) == null
        && !isStopped(peer)
        && hasHeard(peer, parts.electionTimeoutNanos());
  }

  /** Counts the last ping of each member's host as a message. */
  void countPings(long now) {
    for (String member : core.configuration().members()) {
      long age = parts.shared().supervision().liveness().silence(member, now);
      Contact contact = contacts.get(member);
      if (contact != null && contact.made && age < now - contact.heardAt) {
        contact.heardAt = now - age;
      }
    }
  }

  private Contact of(String member) {
    return contacts.computeIfAbsent(member, id -> new Contact());
  }

  /** Returns the ids of non-members that have recently sent messages. */
  public List<String> candidates() {
    List<Member> members = CurrentMembers.of(parts.options(), core);
    return contacts.keySet().stream()
        .filter(id -> members.stream().noneMatch(member -> member.getNodeId().equals(id)))
        .filter(id -> hasHeard(id, CANDIDATE_NANOS))
        .toList();
  }

  /** Returns whether two processes run as one member. */
  public boolean runsTwice(String member) {
    Contact contact = contacts.get(member);
    // Their connections may displace each other so fast that only the transport sees both.
    return parts.peers().endpoint().runsTwice(member)
        || (contact != null && contact.speakers.areTwo(scheduler.nanoTime()));
  }

  /** Returns the incarnation in a member's last message, or 0 if it is unknown. */
  long incarnation(String member) {
    Contact contact = contacts.get(member);
    return contact == null ? 0 : contact.speakers.latest();
  }

  /** Returns whether a member has sent a message in the last {@code nanos}. */
  boolean hasHeard(String member, long nanos) {
    Contact contact = contacts.get(member);
    return contact != null && contact.made && scheduler.nanoTime() - contact.heardAt <= nanos;
  }

  /** Returns the milliseconds since the last message from a member, or -1 if there was none. */
  long heardAgeMs(String member) {
    Contact contact = contacts.get(member);
    return contact == null || !contact.made
        ? -1
        : TimeUnit.NANOSECONDS.toMillis(scheduler.nanoTime() - contact.heardAt);
  }

  /**
   * Returns the milliseconds since this member was last in contact with a quorum, counting itself,
   * or -1 if it never was.
   */
  long majorityHeardAgeMs() {
    if (core.configuration().voters().isEmpty()) {
      return 0;
    }
    // Negated, because the quorum's value is the largest that a majority has reached.
    long ageMs =
        -Quorum.reachedValue(
            core.configuration(),
            id -> {
              long heardMs = id.equals(core.nodeId()) ? 0 : heardAgeMs(id);
              return heardMs < 0 ? -Long.MAX_VALUE : -heardMs;
            });
    return ageMs == Long.MAX_VALUE ? -1 : ageMs;
  }

  /** Returns why a member is unreachable, or null. */
  public String trouble(String member) {
    String stranger = dropped.apply(member);
    return stranger == null
        ? parts.addresses().explain(member, parts.peers().endpoint().trouble(member))
        : stranger;
  }

  /**
   * Returns the nanoseconds since a call of this method first found the member unreachable, or 0 if
   * it is reachable.
   */
  long troubleAge(String member, long now) {
    Contact contact = of(member);
    boolean troubled = trouble(member) != null;
    if (troubled && !contact.troubled) {
      contact.troubledSince = now;
    }
    contact.troubled = troubled;
    return troubled ? now - contact.troubledSince : 0;
  }

  List<PeerContact> describe() {
    List<PeerContact> described = new ArrayList<>();
    for (Member member : CurrentMembers.of(parts.options(), core)) {
      String id = member.getNodeId();
      if (!id.equals(core.nodeId())) {
        described.add(
            new PeerContact()
                .setNodeId(id)
                .setTrouble(trouble(id))
                .setIgnoredCaller(parts.peers().endpoint().ignoredCaller(id))
                .setStopped(isStopped(id))
                .setHeardAgeMs(heardAgeMs(id)));
      }
    }
    return described;
  }
}
