package io.vertxraft.runtime.recovery;

import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.consensus.CoreSettings;
import io.vertxraft.consensus.ElectionTimeout;
import io.vertxraft.consensus.LogView;
import io.vertxraft.consensus.MembershipLog;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.consensus.Recovery;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.RaftScheduler;
import io.vertxraft.spi.RecoveredLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Creates the consensus core from the options and the state recovered from storage. */
public final class CoreFactory {
  private static final int LOG_CACHE_PART_OF_HEAP = 16;

  private CoreFactory() {}

  /** Leaves most of a small heap, whose size is negative if unknown, to the state. */
  static long logCacheBytes(RaftOptions options, long heapBytes) {
    long stated = options.getLogCacheBytesMax();
    return heapBytes > 0 ? Math.min(stated, heapBytes / LOG_CACHE_PART_OF_HEAP) : stated;
  }

  public static RaftCore create(
      RaftOptions options, MemberRecovery.Opened opened, RaftScheduler scheduler, Probe probe) {
    RecoveredLog recovered = opened.log();
    LogView log =
        new LogView(
            recovered.firstIndex(),
            recovered.lastIndex(),
            recovered.prevTerm(),
            recovered.termRuns().stream().mapToLong(RecoveredLog.TermRun::firstIndex).toArray(),
            recovered.termRuns().stream().mapToLong(RecoveredLog.TermRun::term).toArray(),
            logCacheBytes(options, scheduler.processUse().heapMaxBytes()),
            new MembershipLog(opened.memberships()));
    log.recoverLineage(opened.compacted(), opened.termStarts());
    Recovery recovery =
        new Recovery(
            recovered.hardState(),
            log,
            // The state may be ahead of a corrupt log, which then has to catch up.
            Math.min(opened.state().appliedIndex(), opened.commitIndex()),
            opened.commitIndex(),
            recovered.health().damaged(),
            opened.storage().incarnation(),
            opened.storage().groupIdentity(),
            opened.storage().idleNanos(),
            opened.metadata().facts(opened.isFenced()));
    RaftCore core =
        new RaftCore(settings(options, probe), recovery, scheduler::random, scheduler.nanoTime());
    if (opened.metadata().isWitness()) {
      core.witnesses().runAsWitness();
    }
    core.stateIncludes(opened.state().stateIndex());
    return core;
  }

  private static CoreSettings settings(RaftOptions options, Probe probe) {
    Map<String, Integer> priorities = new TreeMap<>();
    List<MembershipEntry.Member> members = new ArrayList<>();
    for (Member member : options.getMembers()) {
      String id = member.getNodeId();
      priorities.put(id, member.getPriority());
      members.add(
          MembershipEntry.Member.voter(
                  id, 0, member.getHost(), member.getPort(), member.getPriority())
              .asWitness(member.isWitness()));
    }
    members.sort(Comparator.comparing(MembershipEntry.Member::id));

    return new CoreSettings(
        options.getGroupId(),
        options.getNodeId(),
        Configuration.of(priorities.keySet()),
        members,
        priorities,
        new ElectionTimeout(nanos(options.getElectionTimeoutMs())),
        nanos(options.getHeartbeatIntervalMs()),
        options.getClockDriftMaxPercent(),
        nanos(options.getTransferTimeoutMs()),
        nanos(options.getStorageStallMs()),
        options.getAppendEntriesMax(),
        options.getAppendBytesMax(),
        options.getReplicationMessagesInFlightMax(),
        options.getReplicationBytesInFlightMax(),
        probe);
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
