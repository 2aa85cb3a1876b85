package io.vertxraft.examples.guide;

import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.TaskOptions;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import java.time.Duration;
import java.util.UUID;

class Newsletter {
  record Reader(String email, UUID reminder) {}

  record State(
      StateMap<Long, Reader> readers,
      @Index(of = "readers", by = "email") StateIndex<Long, Reader> byEmail) {}

  record Subscribe(long id, String email) implements Write<Reader> {}

  record Subscribed(String email) {}

  record Remind(String email) {}

  record Forget(long id) implements Write<Boolean> {}

  static final RaftModel<State> MODEL =
      RaftModel.transactional(State.class)
          .write("subscribe", Subscribe.class, Newsletter::subscribe)
          .write("forget", Forget.class, Newsletter::forget)
          .event("subscribed", Subscribed.class)
          .task("remind", Remind.class);

  /** The scope of a reader's idempotency keys. */
  static String scopeOf(long id) {
    return "reader-" + id;
  }

  static Reader subscribe(State state, Subscribe write, WriteContext context) {
    TaskOptions later = new TaskOptions().setDelay(Duration.ofDays(7));
    Reader reader = new Reader(write.email(), context.enqueue(new Remind(write.email()), later));
    state.readers().put(write.id(), reader);
    context.emit(new Subscribed(write.email()));
    return reader;
  }

  /** Returns false if the reader's task has already been attempted, and so may still exist. */
  static boolean forget(State state, Forget write, WriteContext context) {
    Reader reader = state.readers().remove(write.id());
    context.eraseReplies(scopeOf(write.id()));
    return reader == null || context.cancel(reader.reminder());
  }
}
