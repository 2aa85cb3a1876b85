package io.vertxraft.app.scenarios.transactional;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** A service with random codes that expire, so members agree only if they share the effects. */
final class Vouchers {
  record State(StateMap<String, Long> revisions) {}

  record Issue(long validMs) implements Write<String> {}

  record Expire(String code) implements Write<Void> {}

  record Expired(String code) {}

  record Codes() implements Query<List<String>> {}

  static final long HOUR_MS = 3_600_000;

  static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .write(
              "issue",
              Issue.class,
              (s, w, ctx) -> {
                String code = UUID.randomUUID().toString();
                s.revisions().put(code, ctx.revision());
                ctx.schedule(Duration.ofMillis(w.validMs()), new Expire(code));
                return code;
              })
          .writeVoid(
              "expire",
              Expire.class,
              (s, w, ctx) -> {
                s.revisions().remove(w.code());
                ctx.emit(new Expired(w.code()));
              })
          .query("codes", Codes.class, (s, q) -> s.revisions().keys().toList())
          .event("expired", Expired.class);

  private Vouchers() {}
}
