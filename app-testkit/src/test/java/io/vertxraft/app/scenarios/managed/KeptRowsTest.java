package io.vertxraft.app.scenarios.managed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.Command;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.StateValue;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** The containers that a conversion does not write. */
class KeptRowsTest {
  private static final int DROPPING = 3;
  private static final int KEEPING = 4;

  record Post(String text) implements Write<Void> {}

  record Message(String text, int likes) {}

  record Board(StateMap<Long, Message> messages, StateValue<Long> lastId) {}

  private static final RaftModel<Board> BOARD =
      RaftModel.managed(Board.class)
          .writeVoid(
              "post",
              Post.class,
              (s, w, ctx) ->
                  s.messages().put(s.lastId().merge(1L, Long::sum), new Message(w.text(), 1)));

  private static <S> RaftModel<S> successor(Class<S> type, BiConsumer<Board, S> convert) {
    return RaftModel.managed(type)
        .writeVoid("post", Post.class, (s, w, ctx) -> {})
        .version(1)
        .after(BOARD, convert);
  }

  private static TestModel<Board> filled() {
    TestModel<Board> test = TestModel.of(BOARD);
    List.of("one", "two").forEach(text -> test.apply(new Post(text)));
    return test;
  }

  /** Returns a member with one message, whose group has not switched. */
  private static <S> ModelStateMachine<S> member(RaftModel<S> model, int formatVersion) {
    ModelStateMachine<S> machine = new ModelStateMachine<>(Model.of(model), Worker.INLINE);
    Post post = new Post("one");
    Frame frame = Frame.of(Model.of(model).registered(Kind.WRITE, post), post);
    machine
        .apply(List.of(Command.of(1, frame.toBuffer()).withFormatVersion(formatVersion)))
        .await();
    return machine;
  }

  @Test
  void anUntouchedContainerKeepsItsRowsAlsoInWiderTypes() {
    record Wider(String text, long likes, String author) {}
    record Indexed(
        StateMap<String, Long> byText, StateValue<Long> lastId, StateMap<Long, Wider> messages) {}
    RaftModel<Indexed> indexed =
        successor(
            Indexed.class,
            (old, s) -> old.messages().forEach((id, each) -> s.byText().put(each.text(), id)));

    Indexed state = filled().upgradeTo(indexed).restart().state();

    assertThat(state.lastId().get()).isEqualTo(2);
    assertThat(state.messages().get(2L)).isEqualTo(new Wider("two", 1, null));
    assertThat(state.byText().keys()).containsExactly("one", "two");
    assertThat(member(indexed, KEEPING).rehearse(KEEPING).succeeded()).isTrue();
  }

  @Test
  void aWrittenContainerHasOnlyWhatTheConversionPutsIntoIt() {
    Board cleared =
        filled().upgradeTo(successor(Board.class, (old, s) -> s.messages().clear())).state();
    Board filtered =
        filled()
            .upgradeTo(
                successor(
                    Board.class,
                    (old, s) -> {
                      s.messages().put(2L, old.messages().get(2L));
                      s.lastId().set(null);
                    }))
            .state();

    assertThat(cleared.messages()).isEmpty();
    assertThat(cleared.lastId().get()).isEqualTo(2);
    assertThat(filtered.messages().keys()).containsExactly(2L);
    assertThat(filtered.lastId().get()).isNull();
  }

  @Test
  void aGroupOfTheEarlierFormatRefusesTheReleaseUnlessTheConversionIsExplicit() {
    RaftModel<Board> silent = successor(Board.class, (old, s) -> s.messages().clear());
    RaftModel<Board> explicit =
        successor(
            Board.class,
            (old, s) -> {
              s.messages().clear();
              s.lastId().set(old.lastId().get());
            });

    assertThat(member(silent, DROPPING).rehearse(DROPPING).cause())
        .hasMessageContainingAll("would drop the rows of lastId", "finalize-upgrade");
    assertThat(member(silent, DROPPING).rehearse(KEEPING).succeeded()).isTrue();
    assertThat(member(explicit, DROPPING).rehearse(DROPPING).succeeded()).isTrue();
  }

  @Test
  void aSwitchThatTheEarlierFormatHasLoggedReplaysAsItRan() {
    RaftModel<Board> silent = successor(Board.class, (old, s) -> {});
    MemorySnapshot snapshot = new MemorySnapshot(1, 0);
    member(silent, DROPPING).saveSnapshot(snapshot.writer()).await();
    ModelStateMachine<Board> restarted = new ModelStateMachine<>(Model.of(silent), Worker.INLINE);

    restarted.loadSnapshot(snapshot.reader()).await();
    restarted
        .apply(List.of(Command.wakeUp(2, 0).withApplicationVersion(1).withFormatVersion(DROPPING)))
        .await();

    assertThat(restarted.rehearse(KEEPING).succeeded()).isTrue();
    assertThat(restarted.state().lastId().get()).isNull();
  }

  @Test
  void aRemovalDoesNotDropTheOtherRows() {
    RaftModel<Board> removing =
        successor(
            Board.class,
            (old, s) -> {
              s.messages().remove(7L);
              s.messages().above(7L).clear();
            });

    assertThat(filled().upgradeTo(removing).state().messages().keys()).containsExactly(1L, 2L);
  }

  @Test
  void aForgottenContainerWithOtherTypesIsRefusedAlthoughItIsStillEmpty() {
    record Before(StateMap<Long, Long> refunds) {}
    record After(StateMap<Long, String> refunds) {}
    RaftModel<Before> first =
        RaftModel.managed(Before.class).writeVoid("post", Post.class, (s, w, ctx) -> {});
    RaftModel<After> second =
        RaftModel.managed(After.class).writeVoid("post", Post.class, (s, w, ctx) -> {}).version(1);
    BiConsumer<Before, After> convert =
        (old, s) -> old.refunds().forEach((id, sum) -> s.refunds().put(id, sum.toString()));

    assertThat(member(second.after(first, (old, s) -> {}), KEEPING).rehearse(KEEPING).cause())
        .hasMessageContaining("rows of refunds");
    assertThat(member(second.after(first, convert), KEEPING).rehearse(KEEPING).succeeded())
        .isTrue();
  }

  @Test
  void untouchedRowsThatDoNotFitAreRefusedBeforeTheSwitch() {
    record Renamed(String body, int likes) {}
    record Demanding(String text, int likes, String author) {
      Demanding {
        Objects.requireNonNull(author);
      }
    }
    record A(StateMap<Long, Renamed> messages) {}
    record B(StateMap<Long, Demanding> messages) {}

    assertThat(member(successor(A.class, (old, s) -> {}), KEEPING).rehearse(KEEPING).cause())
        .hasMessageContainingAll("rows of messages", "the type of .messages[*].text has changed");
    assertThat(member(successor(B.class, (old, s) -> {}), KEEPING).rehearse(KEEPING).cause())
        .hasMessageContainingAll("rows of messages", "a row cannot be read");
  }
}
