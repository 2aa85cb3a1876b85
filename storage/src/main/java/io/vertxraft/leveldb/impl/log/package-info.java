/**
 * Log storage: the journal, the LevelDB behind it, and their record formats.
 *
 * <p><b>Batches of at least 1 KiB stay in the journal.</b> LevelDB stores only their location, so
 * they are written once. {@code SegmentReclaimer} decides when a segment is released.
 *
 * <p><b>Appends write only entries.</b> Updating the metadata record each time would make LevelDB's
 * tables overlap, and their compaction would stall writes for seconds. The log's end is therefore
 * derived from the entries.
 *
 * <p><b>Only writes of a page or more use direct I/O</b>, because smaller ones sync faster through
 * the page cache. The two never overlap in time; {@code SegmentFile} has the details.
 *
 * <p><b>Segments are zero-filled only ahead of small writes.</b> Preallocation makes fsync cheaper
 * but writes everything twice, which costs more than it saves from 32 KiB per write.
 *
 * <p><b>A busy journal recycles up to 32 segments (256 MiB).</b> A compaction releases many
 * segments at once. Overwriting them makes fsync as cheap as preallocation does and writes nothing
 * twice, and the journal gets no larger than it was before the compaction. All spares but two are
 * deleted when no segment has been filled for a minute, when free space falls below twice {@code
 * freeSpaceBytesMin}, and when the storage closes or opens.
 */
package io.vertxraft.leveldb.impl.log;
