package io.vertxraft.app.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** How often a release repeats its calls. */
class ReleaseFactsTest {
  record Note(String text) {}

  record Invoice(long cents, int items, boolean isPaid) {}

  record Notes(StateMap<Long, Note> notes) {}

  record Office(StateMap<Long, Note> notes, StateMap<Long, Invoice> invoices) {}

  record Add() implements Write<Void> {}

  private final AtomicInteger runs = new AtomicInteger();

  private <S> int runsOfRelease(Class<S> state, Function<S, StateMap<Long, Note>> notes) {
    TestModel<S> test =
        TestModel.of(
            RaftModel.transactional(state)
                .writeVoid(
                    "add",
                    Add.class,
                    (s, add, ctx) -> {
                      runs.incrementAndGet();
                      notes.apply(s).put(1L, new Note("call"));
                    }));
    test.apply(new Add());
    runs.set(0);
    test.release();
    return runs.get();
  }

  @Test
  void valuesThatWouldChangeNoStoredRowAreNotTried() {
    assertThat(runsOfRelease(Office.class, Office::notes))
        .isEqualTo(runsOfRelease(Notes.class, Notes::notes));
  }
}
