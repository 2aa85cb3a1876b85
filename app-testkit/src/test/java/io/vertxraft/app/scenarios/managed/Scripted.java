package io.vertxraft.app.scenarios.managed;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.testkit.TestModel;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A managed model whose only write runs code that the test supplies. */
final class Scripted<S> {
  record Run() implements Write<Void> {}

  final RaftModel<S> model;
  TestModel<S> test;
  private BiConsumer<S, WriteContext> script;

  Scripted(Class<S> type) {
    this(RaftModel.managed(type));
  }

  Scripted(RaftModel<S> base) {
    model = base.writeVoid("run", Run.class, (state, run, ctx) -> script.accept(state, ctx));
    test = TestModel.of(model);
  }

  Scripted<S> write(Consumer<S> handler) {
    return call((state, ctx) -> handler.accept(state));
  }

  Scripted<S> call(BiConsumer<S, WriteContext> handler) {
    script = handler;
    test.apply(new Run());
    return this;
  }

  S state() {
    return test.state();
  }

  /** Returns a model with other classes that has loaded a snapshot of this one. */
  <T> Scripted<T> loadAs(Class<T> type) {
    Scripted<T> next = new Scripted<>(type);
    next.test = test.upgradeTo(next.model);
    return next;
  }
}
