package io.vertxraft.app.scenarios.observed;

import io.vertx.core.json.JsonObject;
import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Index;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.nio.file.Path;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/** A model whose calls can end in each way, and whose handlers take a known time. */
final class Notes {
  static final long WORK_MS = 20;

  record Note(String text) {}

  record State(
      StateMap<String, Note> notes,
      @Index(of = "notes", by = "text") StateIndex<String, Note> byText) {}

  record Put(String key, String text) implements Write<Void> {}

  record Work(boolean refuses) implements Write<Void> {}

  record Crash() implements Write<Void> {}

  record Send(String text) implements Write<Void> {}

  record Mail(String text) {}

  record Count() implements Query<Integer> {}

  private Notes() {}

  static RaftModel<State> model() {
    return RaftModel.transactional(State.class)
        .writeVoid("put", Put.class, (s, w, ctx) -> s.notes().put(w.key(), new Note(w.text())))
        .writeVoid(
            "work",
            Work.class,
            (s, w, ctx) -> {
              work();
              if (w.refuses()) {
                throw new CommandRefusedException("NO", "secret");
              }
            })
        .writeVoid(
            "crash",
            Crash.class,
            (s, w, ctx) -> {
              throw new IllegalStateException("secret");
            })
        .writeVoid("send", Send.class, (s, w, ctx) -> ctx.enqueue(new Mail(w.text())))
        .task("mail", Mail.class)
        .query(
            "count",
            Count.class,
            (s, q) -> {
              work();
              return s.notes().size();
            });
  }

  static void work() {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WORK_MS);
    while (System.nanoTime() - end < 0) {
      Thread.onSpinWait();
    }
  }

  static String members(List<Integer> ports) {
    StringJoiner members = new StringJoiner(",");
    for (int i = 0; i < ports.size(); i++) {
      members.add("n" + (i + 1) + "=127.0.0.1:" + ports.get(i));
    }
    return members.toString();
  }

  static RaftAppOptions options(String nodeId, String members, Path home) {
    return new RaftAppOptions(
        new JsonObject()
            .put("bootstrap", "auto")
            .put("nodeId", nodeId)
            .put("members", members)
            .put("data", home.resolve(nodeId).toString())
            .put("transport", JsonObject.of("serveClients", true)));
  }
}
