package io.vertxraft.leveldb.impl.format;

import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.MembershipEntry.Ancestry;
import io.vertxraft.protocol.MembershipEntry.Member;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.SnapshotManifest;
import java.util.List;

/**
 * Determines the directory format that excludes every release that would misread some data. The
 * directory must have that format durably before the data is stored.
 *
 * <p>A value is compared with a copy of the fields that the releases of formats 6 and 7 all know.
 * So any further field requires format 8 as soon as it differs from its default.
 */
public final class RequiredFormat {
  private RequiredFormat() {}

  /** Returns the format for a key of a group's metadata. */
  public static int ofMetadata(String key) {
    return key.equals(GroupStorage.WITNESS) ? DirectoryFormat.WITH_WITNESS : DirectoryFormat.FIRST;
  }

  public static int of(SnapshotManifest manifest) {
    if (manifest.membership().hasWitness() || !manifest.hasState()) {
      return DirectoryFormat.WITH_WITNESS;
    }
    SnapshotManifest understood =
        new SnapshotManifest(
            manifest.clusterId(),
            manifest.groupId(),
            manifest.lastIndex(),
            manifest.lastTerm(),
            manifest.term(),
            manifest.configuration(),
            manifest.sessions(),
            manifest.savedAtMs(),
            manifest.files(),
            manifest.membership(),
            0,
            // A release that ignores the lineage only checks less.
            manifest.lineage());
    if (!understood.equals(manifest)
        || manifest.formatVersion() > SnapshotManifest.FORMAT_VERSION) {
      return DirectoryFormat.WITH_GAPS;
    }
    return manifest.membership().isKnown() ? of(manifest.membership()) : DirectoryFormat.FIRST;
  }

  public static int of(List<LogEntry> entries) {
    int format = DirectoryFormat.FIRST;
    for (LogEntry entry : entries) {
      if (entry.type() == EntryType.CONFIGURATION) {
        format = Math.max(format, ofConfiguration(entry));
      }
    }
    return format;
  }

  private static int ofConfiguration(LogEntry entry) {
    try {
      return of(MembershipCodec.decode(entry));
    } catch (CorruptEntryException e) {
      // Every release of this format stops at a configuration that it cannot decode.
      return DirectoryFormat.WITH_MEMBERS;
    }
  }

  private static int of(MembershipEntry membership) {
    if (membership.hasWitness()) {
      return DirectoryFormat.WITH_WITNESS;
    }
    MembershipEntry understood =
        new MembershipEntry(
            membership.groupId(),
            membership.change(),
            membership.ended(),
            membership.members(),
            new Ancestry(membership.ancestry().from(), membership.ancestry().formerIds()));
    boolean awaitsImport =
        membership.members().stream()
            .anyMatch(member -> member.isAbsent() && member.incarnation() != Member.ABSENT);
    return understood.equals(membership) && !awaitsImport
        ? DirectoryFormat.WITH_MEMBERS
        : DirectoryFormat.WITH_GAPS;
  }
}
