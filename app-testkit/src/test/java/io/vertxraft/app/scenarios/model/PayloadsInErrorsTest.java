package io.vertxraft.app.scenarios.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonValue;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Replies;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.Warnings;
import io.vertxraft.app.testkit.TestModel;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No value or map key of a payload or a state appears in an error, its causes or the log. */
class PayloadsInErrorsTest {
  record Deposit(long amount, LocalDate day, Map<String, Integer> shares)
      implements Write<Deposit> {}

  record Store(String text) implements Write<Void> {}

  record Count() implements Write<Long> {}

  record Untyped(Map<String, Object> values) implements Write<Untyped> {}

  record Ask(Deposit deposit) implements Query<Deposit> {}

  static final class Broken {
    @JsonValue
    String text() {
      throw new IllegalStateException("it has no text");
    }
  }

  record Note(long amount) {}

  record Notes(StateMap<Integer, Note> notes) {}

  private static final RaftModel<Notes> NOTES =
      RaftModel.managed(Notes.class)
          .write("deposit", Deposit.class, (state, deposit, ctx) -> deposit)
          .write("count", Count.class, (state, count, ctx) -> 0L)
          .write(
              "untyped",
              Untyped.class,
              (state, untyped, ctx) -> new Untyped(Map.of("SECRET", new Broken())))
          .writeVoid(
              "store",
              Store.class,
              (state, store, ctx) -> state.notes().put(1, new Note(Long.parseLong(store.text()))));

  private final Warnings warnings = new Warnings();

  @AfterEach
  void theLogHasNoPayload() {
    warnings.close();
    assertThat(warnings.text()).doesNotContain("SECRET");
  }

  private static void assertRedacted(ThrowingCallable call, String expected) {
    StringWriter trace = new StringWriter();
    catchThrowable(call).printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain("SECRET", "7777777").contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'amount':'SECRET'}               | field amount of Deposit: expected long (line 1, column 11)
          {'day':'SECRET'}                  | field day of Deposit: not a valid date
          {'shares':{'SECRET':'SECRET'}}    | field shares[*] of Deposit: expected Integer
          {'shares':{\t'SECRET':['SECRET']}}| field shares[*] of Deposit: expected Integer
          {'amount':SECRET}                 | malformed JSON
          """)
  void aValueThatCannotBeDecodedIsDescribed(String text, String expected) {
    Buffer json = Buffer.buffer(text.replace('\'', '"'));
    Model<Notes> model = Model.of(NOTES.query("read", Ask.class, (state, ask) -> ask.deposit()));
    ModelStateMachine<Notes> machine = new ModelStateMachine<>(model, Worker.INLINE);
    Registered<Notes> write = model.tagged(Kind.WRITE, "deposit");
    Buffer ask = Buffer.buffer("{\"deposit\":").appendBuffer(json).appendString("}");

    assertRedacted(
        () -> machine.commandValidator().validate(new Frame(0, "deposit", json).toBuffer()),
        expected);
    assertRedacted(() -> Replies.decode(write, reply(json)), expected);
    assertRedacted(() -> machine.query(new Frame(0, "read", ask).toBuffer()), "of Ask");
  }

  private static Buffer reply(Buffer payload) {
    return Buffer.buffer().appendByte((byte) 1).appendBuffer(payload);
  }

  @Test
  void aReplyThatIsNoNumberIsDescribed() {
    Registered<Notes> count = Model.of(NOTES).tagged(Kind.WRITE, "count");

    assertRedacted(() -> Replies.decode(count, reply(Buffer.buffer("SECRET"))), "valid number");
  }

  @Test
  void aValueThatCannotBeEncodedIsDescribed() {
    TestModel<Notes> test = TestModel.of(NOTES);

    assertRedacted(() -> test.apply(new Untyped(Map.of("SECRET", new Broken()))), "field values");
    assertRedacted(() -> test.apply(new Untyped(Map.of())), "its reply cannot be encoded");
    assertThat(warnings.text()).contains("field values");
  }

  @Test
  void aRowThatDoesNotFitIsDescribed() {
    record Narrow(int amount) {}
    record Narrowed(StateMap<Integer, Narrow> notes) {}
    TestModel<Notes> test = TestModel.of(NOTES);
    test.apply(new Store("7777777777777"));

    assertRedacted(
        () -> test.upgradeTo(RaftModel.managed(Narrowed.class)),
        "it has no valid Integer (field amount of Narrow)");
  }

  @Test
  void aRowThatCannotBeStoredIsDescribed() {
    record Locales(StateMap<Integer, Locale> locales) {}
    RaftModel<Locales> model =
        RaftModel.managed(Locales.class)
            .writeVoid(
                "store",
                Store.class,
                (state, store, ctx) -> state.locales().put(1, new Locale("en", store.text())));

    assertRedacted(() -> TestModel.of(model).apply(new Store("SECRET")), "locale is ill-formed");
  }
}
