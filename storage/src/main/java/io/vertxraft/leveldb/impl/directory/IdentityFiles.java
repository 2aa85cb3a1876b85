package io.vertxraft.leveldb.impl.directory;

import io.vertx.core.json.JsonObject;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord.State;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps identity.json, its copy and incarnation.json up to date. Until the directory has a {@link
 * Catalog}, they also hold the records of its groups. Changes are made in memory and become durable
 * together in {@link #flush}.
 */
final class IdentityFiles {
  private final List<PaddedJson> identityFiles;
  private final PaddedJson numbersFile;
  private final Set<String> newVoters = new TreeSet<>();
  private final Set<String> newIdentities = new TreeSet<>();
  private final Set<String> newMetadata = new TreeSet<>();
  private final IdentityFile numbers;
  private Identity identity;
  private boolean replacesIdentity;
  private boolean replacesNumbers;

  IdentityFiles(Path home, Identity identity) throws IOException {
    this.identity = identity;
    this.numbers = IdentityFile.open(home);
    this.identityFiles =
        List.of(
            new PaddedJson(home, Identity.file(home)),
            new PaddedJson(home, home.resolve(Identity.COPY)));
    this.numbersFile = new PaddedJson(home, home.resolve(IdentityFile.NAME));
    // The last change that was made in place may exist only in the page cache.
    this.replacesIdentity = identityFiles.get(0).isLarge();
    this.replacesNumbers = numbersFile.isLarge();
    forgetMigratedGroups();
  }

  Identity identity() {
    return identity;
  }

  /** Changes the format or the state of the directory. */
  void replace(Identity next) {
    identity = next;
    replacesIdentity = true;
    forgetMigratedGroups();
  }

  private void forgetMigratedGroups() {
    if (identity.hasCatalog()) {
      replacesNumbers |= !numbers.groups().isEmpty() || !numbers.metadata().isEmpty();
      numbers.groups().clear();
      numbers.metadata().clear();
    }
  }

  /** Returns the record of a group, which has the incarnation of the directory. */
  ReplicaRecord get(int number, String groupId) {
    SortedSet<String> voters = identity.voters().get(groupId);
    return new ReplicaRecord(
        number,
        State.LIVE,
        groupId,
        numbers.incarnation(),
        numbers.groups().getOrDefault(groupId, 0L),
        voters == null ? null : List.copyOf(voters),
        Map.copyOf(numbers.metadata().getOrDefault(groupId, Map.of())),
        new byte[0]);
  }

  /** Stores the voters, identity and metadata of a group. */
  void put(ReplicaRecord record) {
    String groupId = record.groupId();
    ReplicaRecord before = get(record.number(), groupId);
    if (before.voters() == null && record.voters() != null) {
      identity.voters().put(groupId, new TreeSet<>(record.voters()));
      newVoters.add(groupId);
    }
    if (before.groupIdentity() != record.groupIdentity()) {
      numbers.groups().put(groupId, record.groupIdentity());
      newIdentities.add(groupId);
    }
    if (!before.metadata().equals(record.metadata())) {
      numbers.metadata().put(groupId, new TreeMap<>(record.metadata()));
      newMetadata.add(groupId);
    }
  }

  /** Makes all changes durable. Can be repeated after any failure. */
  void flush() throws IOException {
    // First the identity: incarnation.json may lose its groups only once the format has changed.
    if (replacesIdentity || !newVoters.isEmpty()) {
      for (PaddedJson file : identityFiles) {
        if (replacesIdentity || !file.add(Map.of(Identity.VOTERS, identity.votersOf(newVoters)))) {
          file.replace(identity.toJson());
        }
      }
      replacesIdentity = false;
      newVoters.clear();
    }
    if (replacesNumbers || !newIdentities.isEmpty() || !newMetadata.isEmpty()) {
      if (replacesNumbers || !numbersFile.add(changedNumbers())) {
        numbersFile.replace(numbers.toJson());
      }
      replacesNumbers = false;
      newIdentities.clear();
      newMetadata.clear();
    }
  }

  private Map<String, JsonObject> changedNumbers() {
    return Map.of(
        IdentityFile.GROUPS,
        numbers.identitiesOf(newIdentities),
        IdentityFile.METADATA,
        numbers.metadataOf(newMetadata));
  }
}
