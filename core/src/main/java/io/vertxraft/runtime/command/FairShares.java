package io.vertxraft.runtime.command;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the pending commands of each member and session, and decides which of them has more than
 * its share while the {@link Backlog} sheds. That class holds its lock for a decision.
 */
final class FairShares {
  private static final int IDLE_SESSIONS_MAX = 256;

  /** A leaky bucket: the offered work, admitted or not, less the time that has passed. */
  static final class Excess {
    private long nanos;
    private long at;

    long nanos(long now) {
      return nanos == 0 ? 0 : Math.max(0, nanos - Math.max(0, now - at));
    }

    void add(long work, long nanosMax, long now) {
      nanos = Math.min(nanosMax, nanos(now) + work);
      at = now;
    }
  }

  /** The commands that one member, or one of its sessions, has submitted. */
  static final class Source {
    /** Two counters, so that callers do not contend with the node's context. */
    private final AtomicLong entered = new AtomicLong();

    private final AtomicLong left = new AtomicLong();
    private final Excess offered = new Excess();

    /** A member's sessions, as seen during backlogs. Confined to the node's context. */
    private final Map<Long, Source> sessions = new HashMap<>();

    /** How many of those have pending commands. Confined likewise. */
    private int activeSessions;

    private Source session(long id) {
      if (sessions.size() > 2 * activeSessions + IDLE_SESSIONS_MAX) {
        sessions.values().removeIf(session -> session.pending() == 0);
      }
      return sessions.computeIfAbsent(id, unknown -> new Source());
    }

    private long pending() {
      long gone = left.get();
      return entered.get() - gone;
    }
  }

  private final long shortNanos;
  private final Source local = new Source();
  private final Map<String, Source> peers = new ConcurrentHashMap<>(2);

  /** Creates the shares; {@code shortNanos} is the wait that the members share. */
  FairShares(long shortNanos) {
    this.shortNanos = shortNanos;
  }

  Source local() {
    return local;
  }

  Source of(String peer) {
    return peers.computeIfAbsent(peer, unknown -> new Source());
  }

  /** Lets a session's command count for that session too. Sessions count only during backlogs. */
  void findSession(Proposal proposal) {
    if (proposal.id != null) {
      proposal.session = proposal.conditions.source().session(proposal.id.sessionId());
    }
  }

  /** Counts a proposal until it has {@link #left}. Thread-safe. */
  void enter(Proposal proposal) {
    proposal.conditions.source().entered.addAndGet(proposal.commands);
    if (proposal.session != null) {
      proposal.conditions.source().activeSessions += proposal.session.pending() == 0 ? 1 : 0;
      proposal.session.entered.addAndGet(proposal.commands);
    }
  }

  void left(Proposal proposal) {
    AtomicLong left = proposal.conditions.source().left;
    left.lazySet(left.get() + proposal.commands);
    if (proposal.session != null) {
      proposal.session.left.addAndGet(proposal.commands);
      proposal.conditions.source().activeSessions -= proposal.session.pending() == 0 ? 1 : 0;
    }
  }

  /** Returns the number of commands that are counted. */
  long pending() {
    long pending = local.pending();
    for (Source peer : peers.values()) {
      pending += peer.pending();
    }
    return pending;
  }

  /**
   * Returns whether a member exceeds its share, and a session its part of that. Remote clients are
   * sessions of the member that they call, so a busy one must not starve that member's others.
   */
  boolean isExceeded(Proposal proposal, long nanosEach, long now) {
    Source member = proposal.conditions.source();
    int members = local == member || local.pending() > 0 ? 1 : 0;
    for (Source peer : peers.values()) {
      members += peer == member || peer.pending() > 0 ? 1 : 0;
    }
    boolean ofMember = exceedsPart(member, members, proposal, nanosEach, now);
    Source session = proposal.session;
    if (session == null) {
      return ofMember;
    }
    int parts = members * (member.activeSessions + (session.pending() == 0 ? 1 : 0));
    boolean ofSession = exceedsPart(session, parts, proposal, nanosEach, now);
    // Parts of less than one command would together exceed the short wait.
    return ofMember && (ofSession || parts * nanosEach > shortNanos);
  }

  /**
   * Returns whether a source offers more than its part of the capacity, and has filled its part of
   * a short wait. A modest one is thus served even while the queue is still long.
   */
  private boolean exceedsPart(Source source, int parts, Proposal next, long nanosEach, long now) {
    boolean isBusy =
        next.conditions.call().overflows() || source.offered.nanos(now) > shortNanos / 2;
    source.offered.add(nanosEach * next.commands * parts, shortNanos, now);
    return isBusy && source.pending() * nanosEach > shortNanos / parts;
  }
}
