package io.vertxraft.compatibility;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftNode;
import io.vertxraft.compatibility.Http.Answer;
import io.vertxraft.examples.kv.Condition;
import io.vertxraft.examples.kv.KvAccess;
import io.vertxraft.examples.kv.KvCodec;
import io.vertxraft.examples.kv.KvCommand;
import io.vertxraft.examples.kv.KvKey;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Key-value servers that form one group. */
class KeyValueGroup extends Servers {
  KeyValueGroup() {
    this("");
  }

  KeyValueGroup(String folder, String... flags) {
    super(folder, KvAccess.program(), flags);
  }

  @Override
  JsonArray write() throws Exception {
    writeKeys("snapshot");
    JsonObject inSnapshot = createInSession("snapshot-session");
    snapshot();
    afterSnapshot();
    writeKeys("log");
    return JsonArray.of(inSnapshot, createInSession("log-session"));
  }

  /** Runs between the writes that the snapshot holds and those that only the log holds. */
  void afterSnapshot() throws Exception {}

  /** The second call overwrites and deletes keys of the first. */
  final void writeKeys(String part) {
    Http member = http("n1");
    for (int i = 0; i < 12; i++) {
      member.served("PUT", path(part + "-" + i), "value " + i);
    }
    member.served("PUT", path(part + "/größe ☃"), "größe ☃");
    member.served("PUT", path(part + "-empty"), "");
    member.served("PUT", path("key"), "from the " + part);
    member.served("DELETE", path(part.equals("log") ? "snapshot-3" : "snapshot-7"), "");
  }

  private static String path(String key) {
    return "/kv/" + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private JsonObject createInSession(String key) {
    return createInSession(replicas().get("n1"), key);
  }

  static JsonObject createInSession(RaftNode node, String key) {
    JsonObject session = Sessions.open(node);
    Buffer value = Buffer.buffer("from a session");
    KvCommand create = new KvCommand.Put(KvKey.of(key), value, Condition.ABSENT, 1 << 20);
    Sessions.apply(node, session, KvCodec.encode(create));
    return session;
  }

  @Override
  JsonObject readData(String id) throws Exception {
    JsonObject values = new JsonObject();
    for (JsonObject listed : Cluster.objects(http(id).get("/kv?limit=1000").json(), "keys")) {
      Answer answer = http(id).get(path(listed.getString("key")));
      long index = Long.parseLong(answer.header("ETag").replace("\"", ""));
      JsonObject value = JsonObject.of("index", index, "value", answer.body().toString());
      if (!answer.header("X-Raft-Group").isEmpty()) {
        value.put("group", answer.header("X-Raft-Group"));
      }
      values.put(listed.getString("key"), value);
    }
    return JsonObject.of("values", values);
  }
}
