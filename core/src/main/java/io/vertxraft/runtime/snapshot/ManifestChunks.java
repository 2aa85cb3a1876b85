package io.vertxraft.runtime.snapshot;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.spi.SnapshotChunk;
import io.vertxraft.spi.SnapshotManifest;
import java.util.Set;

/** Assembles the manifest of a peer's snapshot from its chunks. */
final class ManifestChunks {
  /** The size of a requested chunk; a shorter chunk is the last one. */
  static final int PIECE_BYTES = 1024 * 1024;

  private final Buffer encoded = Buffer.buffer();

  /** Returns the number of bytes received. */
  int bytes() {
    return encoded.length();
  }

  /**
   * Adds the next chunk.
   *
   * @return the manifest if this was the last chunk, otherwise null
   * @throws IllegalArgumentException if the manifest is malformed or too long
   */
  SnapshotManifest add(SnapshotChunk piece) {
    encoded.appendBuffer(piece.content());
    if (encoded.length() > SnapshotManifest.ENCODED_BYTES_MAX) {
      throw new IllegalArgumentException("it is too long");
    }
    return piece.length() < PIECE_BYTES ? SnapshotManifest.decode(encoded) : null;
  }

  /** Returns why this member cannot install a snapshot, or null. */
  static String refusal(
      MemberContext parts, String source, SnapshotManifest offered, long minIndex) {
    String what = format("the snapshot of %s that ends at index %d", source, offered.lastIndex());
    String cluster = parts.options().getClusterId();
    String group = parts.options().getGroupId();
    Set<String> own = parts.core().configuration().members();
    if (!offered.clusterId().equals(cluster) || !offered.groupId().equals(group)) {
      return format(
          "%s belongs to group '%s' of cluster '%s', but this is group '%s' of cluster '%s'",
          what, offered.groupId(), offered.clusterId(), group, cluster);
    }
    // Membership entries identify the group; without them, only the member lists can be compared.
    // A host's new replica has no such list, but is told its group's identity.
    boolean isSameGroup =
        offered.membership().isKnown()
            || parts.core().log().memberships().inForce().isKnown()
            || (parts.shared().isHosted() && parts.storage().groupIdentity() != 0)
            || offered.configuration().members().equals(own);
    if (!isSameGroup) {
      return format(
          "%s was taken by the members %s, and this member was started with %s: give every"
              + " member the same list",
          what, offered.configuration(), own);
    }
    if (offered.lastIndex() < minIndex) {
      return format("%s is too old: it must end at index %d or later", what, minIndex);
    }
    return null;
  }
}
