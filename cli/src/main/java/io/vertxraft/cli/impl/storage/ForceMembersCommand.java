package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.backup.RestoreClock;
import io.vertxraft.leveldb.ForcedMembers;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.leveldb.StorageOwner;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.Survivor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes one member the only voter after its group has permanently lost its quorum. */
@Command(
    name = "force-members",
    description = {
      "Makes this member the only voter after its group has permanently lost its quorum.",
      "Without --confirm it changes nothing and prints the member's last log entry. Run it on each",
      "surviving member, and choose the one with the highest term, then the highest index.",
      "Writes acknowledged after that entry are lost. Start all other members with empty",
      "directories, then add them."
    },
    mixinStandardHelpOptions = true)
final class ForceMembersCommand extends DirectoryCommand {
  @Option(
      names = "--group",
      paramLabel = "ID",
      description = "The group; optional if there is only one.")
  private String groupId;

  @Option(
      names = "--confirm",
      paramLabel = "SENTENCE",
      description = "The sentence that the command prints without this option.")
  private String confirmed;

  @Option(
      names = "--address",
      paramLabel = "HOST:PORT",
      description = "The member's peer address (default: the address in its log).")
  private String address;

  @Mixin private EngineOption engine;

  ForceMembersCommand() {}

  @Override
  int execute(Path storageDirectory, PrintWriter out) throws IOException {
    if (HostDirectory.isRegistry(groupId)) {
      throw usageError(
          format(
              "'%s' is the cluster's registry, whose members cannot be forced: start the surviving nodes, and rebuild the registry without the lost ones",
              groupId));
    }
    Survivor survivor;
    try (StorageInspector storage = StorageInspector.open(storageDirectory, engine.value())) {
      survivor = storage.survivor(group(storage, groupId));
    }
    List<String> members = members(storageDirectory, survivor);
    String node = survivor.owner().nodeId();
    String group = survivor.owner().groupId();
    if (survivor.isWitness()) {
      out.println(json() ? json(survivor, members).encodePrettily() : position(survivor, members));
      out.flush();
      throw usageError(
          format(
              "%s is a witness, and has no state: use a data member, or restore a backup if none survives",
              node));
    }
    if (survivor.lastIndex() == 0) {
      throw usageError(
          format("%s has no data of group '%s': use another surviving member", node, group));
    }
    if (members.equals(List.of(node))) {
      throw usageError(
          format("%s is already the only member of group '%s': start it", node, group));
    }
    PeerAddress listens = address(survivor);
    // The new term follows the clock, as that of a restore does.
    long savedAtMs = survivor.snapshot() == null ? 0 : survivor.snapshot().savedAtMs();
    String clockError = new RestoreClock(System.currentTimeMillis(), savedAtMs).error();
    if (clockError != null) {
      warn(clockError);
    }
    warnOfWitnesses(survivor);
    String sentence =
        format(
            "what was acknowledged after entry %d of term %d is lost",
            survivor.lastIndex(), survivor.lastTerm());
    if (confirmed == null) {
      ask(storageDirectory, survivor, members, sentence, out);
      return ExitCodes.OK;
    }
    if (!plain(confirmed).equals(plain(sentence))) {
      throw usageError(
          format(
              "--confirm is '%s', but this directory needs '%s': compare all surviving"
                  + " members, then confirm the sentence of the chosen one",
              confirmed, sentence));
    }
    MembershipEntry alone =
        ForcedMembers.force(storageDirectory, survivor, listens, engine.value());
    done(survivor, alone, out);
    return ExitCodes.OK;
  }

  private void warnOfWitnesses(Survivor survivor) {
    for (MembershipEntry.Member member : survivor.membership().members()) {
      if (member.witness()) {
        warn(
            format(
                "the witness %s may hold later writes, which a forced recovery discards. If the"
                    + " survivors, witnesses included, are a majority, force nothing: start them with"
                    + " --restart-check best-effort. Otherwise run this command on the directory of"
                    + " %1$s to compare, and save its later entries with 'raftctl storage dump --payload'",
                member.id()));
      }
    }
  }

  private static String position(Survivor survivor, List<String> members) {
    return format(
        "%s: the last entry of group %s is %d, of term %d; members %s",
        survivor.owner().nodeId(),
        survivor.owner().groupId(),
        survivor.lastIndex(),
        survivor.lastTerm(),
        String.join(", ", members));
  }

  /** Normalizes case, whitespace, quotes and full stops, which copying often changes. */
  private static String plain(String sentence) {
    return sentence.toLowerCase(Locale.ROOT).replaceAll("[\\s'\".]+", " ").strip();
  }

  private static List<String> members(Path storageDirectory, Survivor survivor) throws IOException {
    MembershipEntry membership = survivor.membership();
    if (membership.isKnown()) {
      return List.copyOf(membership.configuration().members());
    }
    return StorageOwner.of(storageDirectory).groups().stream()
        .filter(group -> group.groupId().equals(survivor.owner().groupId()))
        .flatMap(group -> group.voters().stream())
        .toList();
  }

  private PeerAddress address(Survivor survivor) {
    String node = survivor.owner().nodeId();
    if (address != null) {
      try {
        Member member = Member.parse(node + "=" + address);
        return new PeerAddress(node, member.getHost(), member.getPort());
      } catch (IllegalArgumentException e) {
        throw usageError(format("--address is '%s': use HOST:PORT", address));
      }
    }
    MembershipEntry.Member known = survivor.membership().member(node);
    if (known == null) {
      throw usageError(format("the log has no peer address for %s: add --address HOST:PORT", node));
    }
    return new PeerAddress(node, known.host(), known.port());
  }

  private void ask(
      Path storageDirectory,
      Survivor survivor,
      List<String> members,
      String sentence,
      PrintWriter out) {
    if (json()) {
      out.println(json(survivor, members).put("sentence", sentence).encodePrettily());
      return;
    }
    out.println(position(survivor, members));
    out.println(
        """
        Nothing has been changed. Continue only if a majority of these members is permanently lost.
        Run this command on each surviving member, and choose the one with the highest term, then
        the highest index. To make it the only voter, confirm the data loss:
        """);
    out.printf(
        Locale.ROOT,
        "  raftctl storage force-members %s --group %s%s --confirm \"%s\"%n",
        storageDirectory,
        survivor.owner().groupId(),
        address == null ? "" : " --address " + address,
        sentence);
  }

  private void done(Survivor survivor, MembershipEntry alone, PrintWriter out) {
    String node = survivor.owner().nodeId();
    String identity = Origin.text(alone.groupId());
    if (json()) {
      out.println(
          json(survivor, List.of(node))
              .put("identity", identity)
              .put("epoch", alone.ancestry().epoch())
              .encodePrettily());
      return;
    }
    out.printf(
        Locale.ROOT,
        "%1$s is now the only member of group %2$s (epoch %3$d, identity %4$s).%n"
            + "1. Start %1$s.%n"
            + "2. Start the other nodes with empty directories, and request no bootstrap. Keep their"
            + " old directories, which may hold the only copy of later writes.%n"
            + "3. Add each of them: raftctl members add ID=HOST:PORT%n"
            + "On hosts, skip step 2, because their directories hold other groups too:"
            + " stop each remaining replica of this group before you add its node.%n",
        node,
        survivor.owner().groupId(),
        alone.ancestry().epoch(),
        identity);
    out.println(CopyAdvice.text(survivor.owner().groupId()));
  }

  private static JsonObject json(Survivor survivor, List<String> members) {
    return new JsonObject()
        .put("nodeId", survivor.owner().nodeId())
        .put("groupId", survivor.owner().groupId())
        .put("lastIndex", survivor.lastIndex())
        .put("lastTerm", survivor.lastTerm())
        .put("members", new JsonArray(members));
  }
}
