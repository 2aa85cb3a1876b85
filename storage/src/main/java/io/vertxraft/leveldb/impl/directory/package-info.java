/**
 * The storage directory and its support: lock, owner, disk space, threads, files and errors.
 *
 * <p><b>The catalogue of replicas is two append-only files, not LevelDB records.</b> It survives a
 * rebuild of the database, and tools can read it while the node runs. A replica enters the
 * catalogue after its data exists and leaves it before its data is deleted, so missing data is
 * never mistaken for a new replica. Each step of a change is durable before the next:
 *
 * <ul>
 *   <li><b>Conversion</b> writes both copies of the catalogue, then {@code identity.json}. After a
 *       crash, the directory has the old format or the new one, with the same groups.
 *   <li><b>Creation</b> writes the database and the watermark, then the catalogue. After a crash, a
 *       replica that the catalogue does not list is removed.
 *   <li><b>Deletion</b> writes the tombstone, deletes the snapshots, then the log and hard state,
 *       and marks the tombstone as deleted. After a crash, the replica cannot be opened, and the
 *       host resumes the deletion. Deletion also removes the replica's events and frees its journal
 *       segments, and the next replica reuses its part of the watermark.
 * </ul>
 *
 * <p><b>Formats 5 and 6 grow their JSON files in place</b>, as {@code PaddedJson} explains. This
 * assumes that a 512-byte sector is written atomically; if not, {@code identity.json} is restored
 * from its copy, and a corrupt {@code incarnation.json} gives the directory a new incarnation.
 */
package io.vertxraft.leveldb.impl.directory;
