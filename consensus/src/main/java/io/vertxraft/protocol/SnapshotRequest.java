package io.vertxraft.protocol;

/**
 * Requests a chunk of a snapshot file, or a snapshot's manifest.
 *
 * @param requestId correlates the reply
 * @param lastIndex identifies the snapshot; with an empty {@code file}, selects the newest that
 *     ends at or after this index
 * @param file the file's name; empty to request the manifest
 * @param offset position of the chunk in the file
 * @param bytesMax maximum uncompressed size of the chunk
 * @param deflate whether the chunk may be deflated
 */
public record SnapshotRequest(
    long requestId, long lastIndex, String file, long offset, int bytesMax, boolean deflate)
    implements PeerRpc {}
