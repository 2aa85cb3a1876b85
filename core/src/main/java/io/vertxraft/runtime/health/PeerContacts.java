package io.vertxraft.runtime.health;

import io.vertxraft.Member;
import io.vertxraft.PeerContact;
import io.vertxraft.protocol.Origin;
import io.vertxraft.protocol.Speakers;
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
final class PeerContacts {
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

  private final String self;
  private final Map<String, Contact> contacts = new TreeMap<>();
  private UnaryOperator<String> troubles = member -> null;
  private UnaryOperator<String> ignoredCallers = member -> null;

  PeerContacts(String self) {
    this.self = self;
  }

  /**
   * Sets the source of the reasons why members are unreachable.
   *
   * @param newTroubles returns the reason for a member's id, or null
   */
  void troubles(UnaryOperator<String> newTroubles) {
    troubles = newTroubles;
  }

  /** Sets the source of the descriptions of processes that use a member's id in vain. */
  void ignoredCallers(UnaryOperator<String> source) {
    ignoredCallers = source;
  }

  void heard(String from, Origin origin, long now) {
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

  /** Records a shutdown or a start. A message after {@code by} counts as a start too. */
  void stopped(String member, boolean stopped, long by) {
    Contact contact = contacts.get(member);
    if (contact != null) {
      contact.stopped = stopped;
      contact.stoppedBy = by;
    }
  }

  /** Returns whether a member has announced its shutdown, and is not known to run again. */
  boolean isStopped(String member) {
    Contact contact = contacts.get(member);
    return contact != null && contact.stopped;
  }

  /** Counts the last ping of a member's host, {@code age} nanoseconds ago, as a message. */
  void pinged(String member, long age, long now) {
    Contact contact = contacts.get(member);
    if (contact != null && contact.made && age < now - contact.heardAt) {
      contact.heardAt = now - age;
    }
  }

  private Contact of(String member) {
    return contacts.computeIfAbsent(member, id -> new Contact());
  }

  /** Returns the ids of non-members that have recently sent messages. */
  List<String> candidates(List<Member> members, long now) {
    return contacts.keySet().stream()
        .filter(id -> members.stream().noneMatch(member -> member.getNodeId().equals(id)))
        .filter(id -> hasHeard(id, CANDIDATE_NANOS, now))
        .toList();
  }

  /** Returns whether a member's recent messages have alternated between two incarnations. */
  boolean isDoubled(String member, long now) {
    Contact contact = contacts.get(member);
    return contact != null && contact.speakers.areTwo(now);
  }

  /** Returns the incarnation in a member's last message, or 0 if it is unknown. */
  long incarnation(String member) {
    Contact contact = contacts.get(member);
    return contact == null ? 0 : contact.speakers.latest();
  }

  /** Returns whether a member has sent a message in the last {@code nanos}. */
  boolean hasHeard(String member, long nanos, long now) {
    Contact contact = contacts.get(member);
    return contact != null && contact.made && now - contact.heardAt <= nanos;
  }

  /** Returns the milliseconds since the last message from a member, or -1 if there was none. */
  long heardAgeMs(String member, long now) {
    Contact contact = contacts.get(member);
    return contact == null || !contact.made
        ? -1
        : TimeUnit.NANOSECONDS.toMillis(now - contact.heardAt);
  }

  /** Returns why a member is unreachable, or null. */
  String trouble(String member) {
    return troubles.apply(member);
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

  List<PeerContact> describe(List<Member> members, long now) {
    List<PeerContact> described = new ArrayList<>();
    for (Member member : members) {
      String id = member.getNodeId();
      if (!id.equals(self)) {
        described.add(
            new PeerContact()
                .setNodeId(id)
                .setTrouble(trouble(id))
                .setIgnoredCaller(ignoredCallers.apply(id))
                .setStopped(isStopped(id))
                .setHeardAgeMs(heardAgeMs(id, now)));
      }
    }
    return described;
  }
}
