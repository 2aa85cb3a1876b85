package io.vertxraft.app.scenarios.transactional;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.TestModel;
import java.util.function.Consumer;

/** A release of a transactional model whose only write runs code that the test supplies. */
final class Release<S> {
  record Run() implements Write<Void> {}

  private final RaftModel<S> model;
  TestModel<S> test;
  private Consumer<S> script;

  Release(Class<S> type) {
    this(RaftModel.transactional(type));
  }

  Release(RaftModel<S> base) {
    model = base.writeVoid("run", Run.class, (state, run, ctx) -> script.accept(state));
    test = TestModel.of(model);
  }

  Release<S> write(Consumer<S> handler) {
    script = handler;
    test.apply(new Run());
    return this;
  }

  Release<S> deleteDiscarded() {
    assertThat(test.deleteDiscarded()).as("kept values").isZero();
    return this;
  }

  S state() {
    return test.state();
  }

  /** Replaces the state with a snapshot of another release. */
  Release<S> load(Release<?> other) {
    test = other.test.upgradeTo(model);
    return this;
  }

  <T> Release<T> then(Class<T> type) {
    return then(RaftModel.transactional(type));
  }

  /** Returns another release that has loaded a snapshot of this one. */
  <T> Release<T> then(RaftModel<T> base) {
    Release<T> next = new Release<>(base);
    next.test = test.upgradeTo(next.model);
    return next;
  }
}
