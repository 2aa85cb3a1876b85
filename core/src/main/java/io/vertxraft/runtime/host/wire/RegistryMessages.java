package io.vertxraft.runtime.host.wire;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.runtime.host.model.IdStatus;
import io.vertxraft.runtime.host.model.Roster;
import java.util.List;
import java.util.Optional;

/** The messages that build and use the registry. */
public final class RegistryMessages {
  private RegistryMessages() {}

  /**
   * Sends operations to a replica of the registry.
   *
   * @param registry the identity of the registry for which they are valid
   * @param version the version of the sender's roster
   */
  public record Apply(long registry, long version, List<RegistryOperation> operations) {

    static Apply fromJson(JsonObject json) {
      return new Apply(
          json.getLong("registry"),
          json.getLong("version"),
          RegistryOperation.decode(json.getJsonArray("ops")));
    }

    JsonObject toJson() {
      return JsonObject.of(
          "registry", registry, "version", version, "ops", RegistryOperation.encode(operations));
    }
  }

  /**
   * The outcome of an {@link Apply}.
   *
   * @param results one for each operation; empty if that names no group
   * @param members the registry's members
   * @param roster {@link Roster#NONE} unless it is newer than the sender's
   * @param lineage the registry's terms if a node has enrolled or a group has ended; otherwise, and
   *     from 0.0.10, none
   */
  public record Applied(
      List<Optional<IdStatus>> results, List<String> members, Roster roster, Lineage lineage) {

    static Applied fromJson(JsonObject json) {
      return new Applied(
          RegistryOperation.decodeResults(json.getJsonArray("results")),
          JsonLists.strings(json.getJsonArray("members")),
          Roster.fromJson(json.getJsonObject("roster")),
          Lineage.decode(json.getBinary("lineage", new byte[0])));
    }

    JsonObject toJson() {
      JsonObject json =
          JsonObject.of(
              "results",
              RegistryOperation.encodeResults(results),
              "members",
              new JsonArray(members));
      if (!lineage.isEmpty()) {
        json.put("lineage", lineage.encode());
      }
      return roster.exists() ? json.put("roster", roster.toJson()) : json;
    }
  }

  /** Carries the sender's roster, which the receiver adopts before it answers. */
  public record RosterNews(Roster roster) {
    static final HostCall.Codec<RosterNews> CODEC =
        new HostCall.Codec<>(RosterNews::toJson, RosterNews::fromJson);

    static RosterNews fromJson(JsonObject json) {
      return new RosterNews(Roster.fromJson(json.getJsonObject("roster")));
    }

    JsonObject toJson() {
      return JsonObject.of("roster", roster.toJson());
    }
  }

  /**
   * What a node contributes to the decision to build a registry.
   *
   * @param isNever whether it has no roster, and {@code bootstrap} set to {@code NEVER}
   * @param nodes the nodes that it knows
   * @param placements the sets of nodes on which a restore has put groups
   * @param isEarlier whether it has data of a release without a registry
   * @param isLeaving whether it is being decommissioned
   * @param members the size of the registry according to its replica, or 0 if it has none
   * @param leads whether that replica is a working leader
   */
  public record SurveyAnswer(
      boolean isNever,
      Roster roster,
      List<Member> nodes,
      List<String> placements,
      boolean isEarlier,
      boolean isLeaving,
      int members,
      boolean leads) {

    static SurveyAnswer fromJson(JsonObject json) {
      return new SurveyAnswer(
          json.getBoolean("never", false),
          Roster.fromJson(json.getJsonObject("roster")),
          JsonLists.objects(json.getJsonArray("nodes"), node -> Roster.address(node)),
          JsonLists.strings(json.getJsonArray("placements")),
          json.getBoolean("earlier", false),
          json.getBoolean("leaving", false),
          json.getInteger("members"),
          json.getBoolean("leads", false));
    }

    JsonObject toJson() {
      return (isNever ? JsonObject.of("never", true) : new JsonObject())
          .put("roster", roster.toJson())
          .put("nodes", JsonLists.array(nodes, node -> Roster.address(node)))
          .put("placements", new JsonArray(placements))
          .put("earlier", isEarlier)
          .put("leaving", isLeaving)
          .put("members", members)
          .put("leads", leads);
    }
  }
}
