package io.vertxraft.runtime.host.listing;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.vertx.core.json.JsonArray;
import io.vertxraft.GroupInfo;
import io.vertxraft.GroupState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The compact form of the rows in a {@link ReplicaFeed}. Later versions may only append fields. An
 * instance shares the member lists and quorums of its rows, of which there are few.
 */
final class RowCodec {
  private final Map<String, List<String>> lists = new HashMap<>();
  private final Map<String, GroupInfo.Quorum> quorums = new HashMap<>();

  static JsonArray encode(ReplicaRow row) {
    GroupInfo info = row.info();
    JsonArray json =
        new JsonArray()
            .add(info.groupId())
            .add(info.state().name())
            .add(info.leaderId())
            .add(info.term())
            .add(String.join(",", info.voters()))
            .add(String.join(",", info.learners()))
            .add(info.commitIndex())
            .add(info.detail())
            .add(row.identity())
            .add(row.leads())
            .add(String.join(",", info.inSync()))
            .add(encode(info.quorum()));
    return json.add(row.isDiverged()).add(row.bytes());
  }

  /** Ids contain none of the separators. Only a merge knows the stuck members. */
  private static String encode(GroupInfo.Quorum quorum) {
    return String.join(
        ";",
        quorum.voterSets().stream().map(set -> String.join(",", set)).collect(joining("|")),
        String.join(",", quorum.nextVoters()),
        quorum.conditions().entrySet().stream()
            .map(each -> each.getKey() + "=" + each.getValue())
            .collect(joining(",")),
        (quorum.changing() ? "C" : "")
            + (quorum.leaderReady() ? "L" : "")
            + (quorum.readOnly() ? "R" : ""),
        String.join(",", quorum.ineligible()));
  }

  ReplicaRow decode(JsonArray json) {
    GroupInfo info =
        new GroupInfo(
            json.getString(0),
            state(json.getString(1)),
            json.getString(2),
            json.getLong(3),
            list(json.getString(4)),
            list(json.getString(5)),
            json.getLong(6),
            json.getString(7),
            list(json.getString(10)),
            quorums.computeIfAbsent(json.getString(11), this::quorum));
    return new ReplicaRow(
        info,
        json.getLong(8),
        json.getBoolean(9),
        json.size() > 12 && Boolean.TRUE.equals(json.getValue(12)),
        json.size() > 13 && json.getValue(13) instanceof Number bytes ? bytes.longValue() : 0);
  }

  private List<String> list(String text) {
    return lists.computeIfAbsent(text, ids -> ids.isEmpty() ? List.of() : List.of(ids.split(",")));
  }

  private GroupInfo.Quorum quorum(String text) {
    String[] parts = text.split(";", -1);
    return new GroupInfo.Quorum(
        Arrays.stream(parts[0].split("\\|", -1)).map(this::list).toList(),
        list(parts[1]),
        list(parts[2]).stream()
            .map(pair -> pair.split("=", 2))
            .collect(toMap(pair -> pair[0], pair -> pair[1])),
        parts[3].contains("C"),
        parts[3].contains("L"),
        parts[3].contains("R"),
        List.of(),
        list(parts[4]));
  }

  /** A state that a later release has added must not fail the whole listing. */
  private static GroupState state(String name) {
    return Arrays.stream(GroupState.values())
        .filter(state -> state.name().equals(name))
        .findFirst()
        .orElse(GroupState.DEGRADED);
  }
}
