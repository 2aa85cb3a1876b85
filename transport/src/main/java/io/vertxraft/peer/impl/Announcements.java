package io.vertxraft.peer.impl;

import io.vertxraft.peer.impl.PeerProcess.Affiliation;
import io.vertxraft.spi.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The processes that have used one node id, and the addresses they have announced. An address is
 * trusted once the group identity of its process matches. The address of a process without an
 * identity is only a candidate: it may be a member that lost its disk and moved, or an empty node
 * of another deployment. The address of a foreign process is never used. Of the processes with the
 * group's data, only the one to which the {@link IdGuard} has granted the id counts. Thread-safe.
 */
final class Announcements {
  private static final int PROCESSES_MAX = 4;

  /**
   * A process and its addresses.
   *
   * @param itself where it says it listens; null if it has not said, or the address is a loopback
   *     address of another machine
   * @param caller the same port at the source address of its connection, which is more recent than
   *     DNS if it has just moved; may be null
   */
  private record Entry(PeerProcess process, PeerAddress itself, PeerAddress caller) {}

  private final GroupRegistry groups;

  /** Most recent announcement first. */
  private final List<Entry> entries = new ArrayList<>();

  private PeerAddress lastTrusted;

  /** The speaker of the process that has been granted the id, or 0. */
  private volatile long holder;

  Announcements(GroupRegistry groups) {
    this.groups = groups;
  }

  /** Returns the process with this number, so that all its connections share what is known. */
  synchronized PeerProcess process(long speaker) {
    for (Entry entry : entries) {
      if (speaker != 0 && entry.process.speaker() == speaker) {
        return entry.process;
      }
    }
    PeerProcess process = new PeerProcess(groups, speaker);
    if (speaker != 0) {
      makeSpace();
      entries.add(new Entry(process, null, null));
    }
    return process;
  }

  /** Records the addresses of a process that has opened a stream. */
  synchronized void announce(PeerProcess process, PeerAddress itself, PeerAddress caller) {
    entries.removeIf(entry -> entry.process.equals(process));
    makeSpace();
    entries.add(0, new Entry(process, itself, caller));
  }

  /** Gives the id to a process, and takes it from any other. */
  void grant(PeerProcess process) {
    holder = process.speaker();
  }

  /** Returns whether a process needs the id to be granted before it counts as the peer. */
  boolean bars(PeerProcess process) {
    return process.speaker() != holder && process.claimsId();
  }

  /** Evicts the oldest entry that is no candidate, else the oldest; never the trusted one. */
  private void makeSpace() {
    if (entries.size() < PROCESSES_MAX) {
      return;
    }
    List<Entry> evictable = new ArrayList<>(entries);
    Entry trusted = trustedEntry();
    evictable.remove(trusted);
    Collections.reverse(evictable);
    // A member's earlier processes must not crowd out a successor that has no identity yet.
    Comparator<Entry> byValue =
        Comparator.comparing(entry -> entry.process.affiliation() == Affiliation.UNKNOWN);
    entries.remove(Collections.min(evictable, byValue));
  }

  /** A node that has no identity itself cannot compare, and trusts the latest announcement. */
  private Entry trustedEntry() {
    boolean compares = groups.hasIdentity();
    for (Entry entry : entries) {
      boolean hasAddress = entry.itself != null || entry.caller != null;
      if (hasAddress && !bars(entry.process) && (!compares || entry.process.isConfirmed())) {
        return entry;
      }
    }
    return null;
  }

  /** Returns the trusted address, or null. */
  synchronized PeerAddress trusted() {
    Entry entry = trustedEntry();
    return entry == null ? null : entry.itself;
  }

  /** Returns the source address that belongs to the trusted announcement, or null. */
  synchronized PeerAddress trustedCaller() {
    Entry entry = trustedEntry();
    return entry == null ? null : entry.caller;
  }

  /** Returns the candidates that were announced after the trusted address, most recent first. */
  synchronized List<PeerAddress> candidates() {
    return candidateEntries()
        .flatMap(entry -> Stream.of(entry.itself, entry.caller))
        .filter(Objects::nonNull)
        .toList();
  }

  private Stream<Entry> candidateEntries() {
    Entry trusted = trustedEntry();
    return entries.stream()
        .takeWhile(entry -> !entry.equals(trusted))
        .filter(entry -> !entry.process.isForeign() && !bars(entry.process));
  }

  /**
   * Returns the address that the process at the other end of a stream has announced, or null. A new
   * name may not resolve at first, and the stream then stays at the source of that process's call.
   *
   * @param listed the peer's addresses in this node's options and log, and those that a copied
   *     member has confirmed. An untried name counts only if it is listed and {@code reached} is
   *     not.
   */
  synchronized PeerAddress announcedAt(PeerAddress reached, List<PeerAddress> listed) {
    PeerAddress announced = trusted();
    if (reached.equals(announced)
        || candidateEntries().anyMatch(entry -> reached.equals(entry.itself))) {
      return reached;
    }
    boolean isBetter = announced != null && listed.contains(announced) && !listed.contains(reached);
    return isBetter && reached.equals(trustedCaller()) ? announced : null;
  }

  /** Returns the trusted address if it has replaced another one since the last call, else null. */
  synchronized PeerAddress takeMove() {
    PeerAddress before = lastTrusted;
    PeerAddress now = trusted();
    if (now == null) {
      return null;
    }
    lastTrusted = now;
    return before == null || before.equals(now) ? null : now;
  }
}
