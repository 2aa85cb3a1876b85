package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.EntryCodec;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.StorageWrite;
import io.vertxraft.testkit.impl.DiskImage;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.snapshot.SnapshotShelf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A scripted node, which may violate the protocol. */
final class FakeNode implements NodeProbe {
  private final EntryCodec codec = new EntryCodec("g");
  private final String nodeId;
  final LogChain log = new LogChain();
  final DiskImage disk = new DiskImage();
  final SnapshotShelf shelf = new SnapshotShelf();
  int life = 1;
  boolean running = true;
  long term;
  String votedFor;
  boolean leader;
  boolean stranger;
  long commitIndex;
  long durableIndex;
  boolean diskLow;
  boolean muted;
  Configuration electorate;
  final Map<String, Long> matchIndexes = new HashMap<>();

  FakeNode(String nodeId) {
    this.nodeId = nodeId;
  }

  @Override
  public boolean isStranger() {
    return stranger;
  }

  @Override
  public Configuration electorate() {
    return electorate;
  }

  /** Takes part in {@code newTerm}, in memory and on disk. */
  FakeNode inTerm(long newTerm, String vote) {
    term = newTerm;
    votedFor = vote;
    disk.apply(new StorageWrite(new HardState(newTerm, vote), 0, List.of()));
    return this;
  }

  FakeNode leads(long newTerm) {
    inTerm(newTerm, nodeId);
    leader = true;
    return this;
  }

  FakeNode follows(long newTerm) {
    inTerm(newTerm, null);
    leader = false;
    return this;
  }

  /** Appends commands with distinct payloads to the log and the disk. */
  FakeNode appends(long entryTerm, int... payloads) {
    writes(log.lastIndex() + 1, 0, entryTerm, payloads);
    return this;
  }

  /** Appends the decision to skip an entry. */
  FakeNode skips(long entryTerm, long index, long termOfIt) {
    byte[] decision = Envelope.skip(index, termOfIt);
    byte[] payload = Arrays.copyOfRange(decision, EntryCodec.HEADER_BYTES, decision.length);
    LogEntry entry = codec.encode(log.lastIndex() + 1, entryTerm, EntryType.ENVELOPE, payload);
    log.append(entry);
    disk.apply(new StorageWrite(null, 0, List.of(entry)));
    return this;
  }

  /** Appends commands to the log, but not to the disk. */
  FakeNode appendsInMemory(long entryTerm, int payload) {
    log.append(entry(log.lastIndex() + 1, entryTerm, payload));
    return this;
  }

  /** Removes everything from {@code index} on and appends one command there. */
  FakeNode replaces(long index, long entryTerm, int payload) {
    log.truncateFrom(index);
    writes(index, index, entryTerm, payload);
    return this;
  }

  private void writes(long from, long truncateFrom, long entryTerm, int... payloads) {
    List<LogEntry> entries = new ArrayList<>();
    for (int payload : payloads) {
      LogEntry entry = entry(from + entries.size(), entryTerm, payload);
      entries.add(entry);
      log.append(entry);
    }
    disk.apply(new StorageWrite(null, truncateFrom, entries));
  }

  private LogEntry entry(long index, long entryTerm, int payload) {
    return codec.encode(index, entryTerm, EntryType.COMMAND, new byte[] {(byte) payload});
  }

  FakeNode commits(long index) {
    commitIndex = index;
    return this;
  }

  /** The log begins after {@code index}, in memory and on disk. */
  FakeNode cutsLogUpTo(long index) {
    log.truncatePrefix(index + 1);
    disk.truncatePrefix(index + 1);
    return this;
  }

  FakeNode restarts() {
    life++;
    leader = false;
    commitIndex = 0;
    term = disk.hardState().term();
    votedFor = disk.hardState().votedFor();
    log.copyFrom(disk.log());
    return this;
  }

  @Override
  public String nodeId() {
    return nodeId;
  }

  @Override
  public int life() {
    return life;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public long term() {
    return term;
  }

  @Override
  public String votedFor() {
    return votedFor;
  }

  @Override
  public boolean isLeader() {
    return leader;
  }

  @Override
  public long commitIndex() {
    return commitIndex;
  }

  @Override
  public boolean isShortOfRoom() {
    return diskLow;
  }

  @Override
  public boolean reaches(String nodeId) {
    return !muted;
  }

  @Override
  public long durableIndex() {
    return durableIndex;
  }

  @Override
  public long matchIndex(String follower) {
    return matchIndexes.getOrDefault(follower, 0L);
  }

  @Override
  public long lastIndex() {
    return log.lastIndex();
  }

  @Override
  public long lastTerm() {
    return log.lastTerm();
  }

  @Override
  public LogChain log() {
    return log;
  }

  @Override
  public DiskImage disk() {
    return disk;
  }

  @Override
  public SnapshotShelf snapshots() {
    return shelf;
  }
}
