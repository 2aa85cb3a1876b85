package io.vertxraft.app.scenarios.services;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Expires;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Sends texts by tasks, and counts how often the result of each was applied. */
record Mail(StateMap<String, Long> sent, @Expires(by = "value") StateMap<String, Instant> drafts) {
  static final String REFUSED = "refused";

  record Post(String text) implements Write<UUID> {}

  record PostWith(String text, String key, long delayMs) implements Write<UUID> {}

  record Cancel(UUID id) implements Write<Boolean> {}

  record Send(String text) {}

  record Sent(String text) implements Write<Void> {}

  record Draft(String text, long keptMs) implements Write<Void> {}

  record Counts() implements Query<Map<String, Long>> {}

  record Drafts() implements Query<Integer> {}

  static final RaftModel<Mail> WITHOUT_TASKS =
      RaftModel.transactional(Mail.class)
          .write("postWith", PostWith.class, (s, w, ctx) -> post(w, ctx))
          .write("cancel", Cancel.class, (s, w, ctx) -> ctx.cancel(w.id()))
          .write(
              "post",
              Post.class,
              (s, w, ctx) -> {
                UUID id = ctx.enqueue(new Send(w.text()));
                refuse(w.text());
                return id;
              })
          .writeVoid(
              "sent",
              Sent.class,
              (s, w, ctx) -> {
                s.sent().merge(w.text(), 1L, Long::sum);
                refuse(w.text());
              })
          .writeVoid(
              "draft",
              Draft.class,
              (s, w, ctx) -> s.drafts().put(w.text(), ctx.now().plusMillis(w.keptMs())))
          .query("counts", Counts.class, (s, q) -> s.counts())
          .query("drafts", Drafts.class, (s, q) -> s.drafts().size());

  static final RaftModel<Mail> MODEL = WITHOUT_TASKS.task("send", Send.class);

  private static UUID post(PostWith write, WriteContext context) {
    TaskOptions options = new TaskOptions().setDelay(Duration.ofMillis(write.delayMs()));
    return context.enqueue(
        new Send(write.text()), write.key() == null ? options : options.setKey(write.key()));
  }

  static void refuse(String text) {
    if (text.equals(REFUSED)) {
      throw new CommandRefusedException("UNWANTED", "not this one");
    } else if (text.equals("bug")) {
      throw new IllegalStateException("a bug");
    }
  }

  Map<String, Long> counts() {
    Map<String, Long> counts = new TreeMap<>();
    sent.entries().forEach(row -> counts.put(row.getKey(), row.getValue()));
    return counts;
  }
}
