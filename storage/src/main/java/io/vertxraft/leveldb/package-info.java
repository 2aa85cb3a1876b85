/**
 * Durable storage in LevelDB for the logs and hard state of all groups of a process.
 *
 * <p>Applications need only {@link io.vertxraft.leveldb.LevelDbStorage} and its {@link
 * io.vertxraft.leveldb.LevelDbOptions options}.
 *
 * <h2>Threads</h2>
 *
 * <pre>
 *   contexts of the groups            writer thread                   reader thread
 *
 *   group 1  write --+
 *   group 2  write --+--&gt; queue --&gt; take all queued writes,
 *   group 1  write --+              append one journal record,
 *                                   fsync, update the watermark
 *      ^  ^                              |
 *      |  +-- one task per group --------+
 *      |      and batch                  |
 *      |                                 periodically: write the
 *      |                                 journaled changes to LevelDB
 *      +-- read ------------------------------------------------&gt; iterate, verify
 *             entries &lt;--------------------------------------------+
 * </pre>
 *
 * <p>Group commit needs no timer: the next batch queues up during the current fsync. Only the
 * journal is synced, which is several times cheaper than syncing LevelDB. A background thread
 * writes the changes of many batches to LevelDB at once, so that its write stalls delay no
 * acknowledgement. A long run of entries stays in the journal, and LevelDB stores only a pointer to
 * it.
 *
 * <p>Another thread compacts LevelDB to free the space of deleted records.
 *
 * <h2>Files</h2>
 *
 * <pre>
 *   directory/
 *     identity.json     format version, cluster id, node id, creating or ready, initial voters;
 *                       duplicated in identity.json.copy
 *     incarnation.json  random identities of the directory and its groups
 *     catalog           the host's records; once a host has changed the groups, also the replicas
 *                       and tombstones, in place of the groups in the JSON files; duplicated in
 *                       catalog.copy
 *     owner.lock        locked while the storage is open
 *     watermark         per group: the exact term and vote, and a lower bound of the
 *                       acknowledged log
 *     db/               the LevelDB
 *     db/journal/       segment-N: the newest four segments and those with live runs;
 *                       spare-N: preallocated files; replay-of-N: marks a replay of generation N
 *     db.damaged/       the last corrupt database
 *     db.rebuilt/       exists during a rebuild, as does db.scratch/
 *     aside-N-X         the original of a file with a torn write or bad sectors; at most 3
 *     native/           the unpacked native library
 * </pre>
 *
 * <h2>Database records</h2>
 *
 * Keys have 13 bytes: {@code [u8 type][u32 group number][u64 index]}, big-endian.
 *
 * <pre>
 *   type  index  value
 *   1     0      group id; CRC32C
 *   2     0      hard state, first and last index, terms, sequence of the last change; CRC32C
 *   3     i      a run: entry i and its successors, each exactly as encoded by its leader;
 *                or a pointer to that run in the journal
 * </pre>
 *
 * <p>The record of type 2 is written in the same batch as the change that it describes. Batches
 * that only append write nothing but runs, in ascending order, so LevelDB never has to merge its
 * tables.
 *
 * <h2>Checks at startup</h2>
 *
 * <ol>
 *   <li>The lock, then the owner. A database is created only if identity.json is new. If a file
 *       cannot be examined, the start fails without changing anything.
 *   <li>Every byte is readable. A file with bad sectors is replaced by a copy with filler bytes,
 *       which then count as ordinary corruption.
 *   <li>LevelDB's log files, whose sequence numbers match those of the journal. The logs are
 *       truncated at the first invalid or out-of-sequence change if the journal continues from
 *       there. A torn last batch is always truncated. For other corruption, the preceding data is
 *       read from a copy. A torn last edit of the MANIFEST is truncated if all files named by the
 *       earlier edits exist.
 *   <li>LevelDB's own checks, in its strict mode. The journal is then replayed, the result is
 *       synced, and a new journal generation starts.
 *   <li>For each group: every entry decodes and has the expected index, there are no gaps, terms
 *       never decrease, and the log reaches at least the last index of the meta record.
 *   <li>Each group has the term and vote of the watermark, and at least the changes and entries
 *       that it records.
 * </ol>
 *
 * <p>A corrupt log opens with its intact prefix and reports the corruption. A group with an
 * uncertain term and vote is refused. Data that may have been acknowledged is never lost silently.
 */
package io.vertxraft.leveldb;
