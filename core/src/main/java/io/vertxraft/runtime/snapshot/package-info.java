/**
 * Saves, downloads, loads and serves state machine snapshots, and decides on log compaction. {@code
 * SnapshotExecutor} is the entry.
 *
 * <p>May call {@code apply}, {@code calls}, {@code context}, {@code events}, {@code hosting},
 * {@code meters} and {@code peers}.
 *
 * <p><b>A backup is a snapshot behind a ReadIndex</b>, so it contains every acknowledged write.
 * Keeping the snapshot open prevents its deletion. The archive is encoded on the node's context and
 * is therefore not compressed. The console's route is opt-in, because enabling actions did not
 * expose data before.
 *
 * <p><b>Snapshot futures belong to a proxy of the state machine's context.</b> Vert.x reports
 * exceptions in {@code onSuccess} only to the future's context, and its casts prevent wrapping
 * futures.
 *
 * <p><b>Compaction requires a verified snapshot.</b> Each snapshot is checksummed while written,
 * fsynced, renamed and read back first. This costs a second read, but the log always continues from
 * a valid snapshot.
 *
 * <h2>Index gaps</h2>
 *
 * <p>A restored or force-recovered group continues after an {@code IndexGap}. Logs have no holes,
 * so the gap is a snapshot whose last index is beyond its state. An import labels the backup in
 * this way. Every member computes the same gap from the backup's content and the new cluster id,
 * because a clock or a random number would differ between them. The entries of a survivor keep
 * their indexes, since states and session ids depend on them, so it skips at its next start: it
 * applies its whole log, saves such a snapshot and installs it. The forced entry names the index,
 * so a crash only repeats this.
 *
 * <ul>
 *   <li><b>Invariant.</b> Between the forced entry and the gap, the survivor appends no command,
 *       tick or configuration, unless its state machine has no snapshots or has failed at three
 *       saves. It never does so while a snapshot of the gap may be on disk, because the next start
 *       would discard those entries. Every member reaches the later state through the same
 *       snapshot, so all add the same {@code skippedIndexes()} to their counters.
 *   <li><b>Assumptions.</b> The former group has issued fewer than 2<sup>40</sup> indexes or
 *       revisions and 2<sup>20</sup> terms since the surviving data.
 * </ul>
 *
 * <p>Two successors of one group know nothing of each other, so only a clock can order them.
 * Members must agree on the first index, but not on the first term: each takes that from its own
 * clock, and the election settles on the highest. Counters then follow the term of their commands,
 * which the log makes the same on every member. The term runs ahead of the clock by 32 days per
 * 2<sup>40</sup> indexes, so that this floor exceeds what the gaps have added to the counters.
 *
 * <ul>
 *   <li><b>Invariant.</b> A clock only ever raises a term, so a wrong one cannot shrink the gap
 *       above the former group.
 *   <li><b>Limits.</b> A member that is imported later than its leader causes one election when it
 *       joins.
 * </ul>
 *
 * <p>A durable state machine may outlive its group, and then reports an index of another history.
 * An import therefore replaces the state that it finds, and first records that state's index, in
 * case a crash intervenes. Any other state beyond the log is kept: the member is neither repaired
 * nor ready before the group has committed the state's index, and fails if a leader of a later term
 * has committed less.
 *
 * <h2>Replacing snapshots</h2>
 *
 * <p>A snapshot's directory is named after its last index, so a new one never overwrites another.
 * The leader repeats its offer with every heartbeat. A follower deletes its older snapshots only
 * after the new one is verified.
 *
 * <ul>
 *   <li><b>An installation preempts a save,</b> whose state is about to be replaced. If only the
 *       final disk step of the save remains, both finish.
 *   <li><b>Downloads resume.</b> Partial data survives restarts, and is reused wherever the next
 *       snapshot has the same content. A download is aborted when the leader or term changes, or
 *       the leader has compacted its log beyond the snapshot, but not when the leader is merely
 *       silent.
 *   <li><b>A load is never interrupted,</b> because a partial state is useless. The member waits up
 *       to {@code snapshots.loadTimeoutMs}, and not at all on close.
 * </ul>
 */
package io.vertxraft.runtime.snapshot;
