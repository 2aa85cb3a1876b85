package io.vertxraft.coordination.impl.console;

import static io.vertxraft.coordination.impl.console.StateActions.CLUSTER;
import static io.vertxraft.coordination.impl.console.StateActions.NAME;
import static io.vertxraft.coordination.impl.console.StateActions.effect;
import static io.vertxraft.coordination.impl.console.StateActions.group;
import static io.vertxraft.coordination.impl.console.StateActions.parameter;
import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Consistency;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.coordination.impl.codec.Bytes;
import io.vertxraft.coordination.impl.codec.Page;
import io.vertxraft.coordination.impl.codec.Query;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import io.vertxraft.coordination.impl.console.StateActions.Action;
import java.util.HexFormat;
import java.util.List;

/** An operator's access to the maps of a cluster. */
final class DataActions {
  private static final String HEX = "hex:";
  private static final int SHOWN_BYTES_MAX = 1_024;

  /** Shows the value in its dry run, which needs the role admin and leaves no record. */
  private record ShowEntry(
      String name, String title, String description, List<ActionParameter> parameters)
      implements ConsoleAction {
    @Override
    public Future<ActionEffect> dryRun(ActionCall call) {
      ActionEffect none = StateActions.effect(call, "");
      return show(call)
          .map(
              text ->
                  new ActionEffect(
                      text,
                      none.membersBefore(),
                      none.membersAfter(),
                      none.majorityBefore(),
                      none.majorityAfter(),
                      none.toleratesBefore(),
                      none.toleratesAfter(),
                      null,
                      null));
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      return Future.succeededFuture(StateActions.effect(call, "changes nothing"));
    }

    @Override
    public Future<String> run(ActionCall call) {
      return Future.succeededFuture("Only the dry run shows the entry.");
    }
  }

  static final ConsoleAction ENTRY =
      new ShowEntry(
          "entry",
          "Show entry",
          "Previews the version, the owner and the start of the value of one entry.",
          List.of(
              NAME,
              parameter(
                  "key",
                  "Key",
                  ActionParameter.Type.TEXT,
                  true,
                  "As text, after a \" for an AsyncMap; or hex: and its encoded bytes."),
              CLUSTER));

  static final ConsoleAction QUOTA =
      new Action(
          "quota",
          "Set quota",
          "Limits the size of a map, or of all maps and counters of a cluster.",
          List.of(
              parameter(
                  "bytesMax",
                  "Size limit",
                  ActionParameter.Type.NUMBER,
                  true,
                  "In bytes; 0 removes the quota."),
              parameter(
                  "map", "Map", ActionParameter.Type.TEXT, false, "The whole cluster if empty."),
              CLUSTER),
          call -> Future.succeededFuture(previewQuota(call)),
          call ->
              group(call)
                  .setQuota(call.text("cluster"), map(call), call.number("bytesMax"))
                  .map("Set " + quota(call) + "."));

  static final ConsoleAction FORGET_CLUSTER =
      new Action(
          "forget-cluster",
          "Delete a cluster's data",
          "Deletes the maps, counters, jobs and quotas of a clusterName that has no nodes.",
          List.of(
              parameter(
                  "cluster",
                  "Cluster",
                  ActionParameter.Type.TEXT,
                  true,
                  "The former clusterName.")),
          DataActions::previewForget,
          call ->
              group(call)
                  .forgetCluster(call.text("cluster"))
                  .compose(
                      status ->
                          status == Reply.Status.OK
                              ? Future.succeededFuture(
                                  format("Cluster '%s' has no data now.", call.text("cluster")))
                              : Future.failedFuture(inUse(call))));

  private DataActions() {}

  private static Future<String> show(ActionCall call) {
    String key = call.text("key");
    Bytes encoded =
        key.matches(HEX + "(\\p{XDigit}{2})*+")
            ? Bytes.of(Buffer.buffer(HexFormat.of().parseHex(key.substring(HEX.length()))))
            : Bytes.of(key);
    return group(call)
        .read(
            Consistency.LINEARIZABLE,
            new Query.Inspect(new Query.Get(call.text("cluster"), call.text("name"), encoded)),
            null)
        .map(Page::first)
        .map(found -> found == null ? "There is no entry with this key." : describe(found));
  }

  private static String describe(Views.OwnedEntry found) {
    Views.Entry entry = found.entry();
    String owner =
        found.nodeName() == null
            ? ""
            : format(", ends with the session of node '%s'", found.nodeName());
    return format(
        "Version %d%s, %d bytes: %s",
        entry.version(), owner, entry.value().length(), shown(entry.value()));
  }

  private static String shown(Bytes value) {
    Bytes head = value.head(SHOWN_BYTES_MAX);
    String text = head.toBuffer().toString(UTF_8);
    boolean isText = Bytes.of(text).equals(head) && text.chars().noneMatch(Character::isISOControl);
    return (isText ? text : HEX + HexFormat.of().formatHex(head.toBuffer().getBytes()))
        + (head.length() < value.length() ? "..." : "");
  }

  private static String map(ActionCall call) {
    String map = call.parameters().getString("map");
    return map == null || map.isEmpty() ? null : map;
  }

  private static String quota(ActionCall call) {
    long bytes = call.number("bytesMax");
    return format(
        "%s for %scluster '%s'",
        bytes == 0 ? "no quota" : "a quota of " + bytes + " bytes",
        map(call) == null ? "" : "map '" + map(call) + "' of ",
        call.text("cluster"));
  }

  private static ActionEffect previewQuota(ActionCall call) {
    ActionEffect effect = effect(call, "sets " + quota(call));
    return call.number("bytesMax") >= 0
        ? effect
        : effect.refused(
            format(
                "the size is %d: give a positive number, or 0 for no quota",
                call.number("bytesMax")));
  }

  private static String inUse(ActionCall call) {
    return format("cluster '%s' has nodes: stop them first", call.text("cluster"));
  }

  private static Future<ActionEffect> previewForget(ActionCall call) {
    String cluster = call.text("cluster");
    ActionEffect effect =
        effect(
            call, format("deletes all maps, counters, jobs and quotas of cluster '%s'", cluster));
    return group(call)
        .read(Consistency.LINEARIZABLE, new Query.Nodes(cluster, null), null)
        .map(nodes -> nodes.items().isEmpty() ? effect : effect.refused(inUse(call)));
  }
}
