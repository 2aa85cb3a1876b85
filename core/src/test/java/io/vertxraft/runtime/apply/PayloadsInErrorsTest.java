package io.vertxraft.runtime.apply;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertxraft.Codec;
import io.vertxraft.Command;
import io.vertxraft.Consistency;
import io.vertxraft.JacksonCodecs;
import io.vertxraft.StateMachine;
import io.vertxraft.TypedCommands;
import io.vertxraft.runtime.SnapshotFixture;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No value or map key of a payload appears in an error, in its causes or in the log. */
class PayloadsInErrorsTest {
  enum Tier {
    GOLD
  }

  sealed interface Source {}

  record Cash(int notes) implements Source {}

  record Iban(String text) {
    public Iban {
      if (!text.startsWith("DE")) {
        throw new IllegalArgumentException("no German IBAN: " + text);
      }
    }
  }

  record Deposit(
      long amount,
      Tier tier,
      LocalDate day,
      UUID id,
      byte[] scan,
      Source source,
      List<Cash> parts,
      Map<String, Cash> byOwner,
      Map<Integer, String> byNumber,
      Iban iban) {}

  record Untyped(Map<String, Object> values) {}

  private static final Codec<Deposit> VERTX = Codec.json(Deposit.class);
  private static final Codec<Deposit> OWN_MAPPER =
      JacksonCodecs.of(new ObjectMapper(), Deposit.class);

  private final SnapshotFixture fixture = new SnapshotFixture();
  private final Logger logger = Logger.getLogger("io.vertxraft");
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final StreamHandler handler = new StreamHandler(log, new SimpleFormatter());

  @BeforeEach
  void listen() {
    logger.addHandler(handler);
  }

  @AfterEach
  void theLogHasNoPayload() {
    logger.removeHandler(handler);
    assertThat(logged()).doesNotContain("SECRET");
  }

  private String logged() {
    handler.flush();
    return log.toString(UTF_8);
  }

  private static Buffer json(String text) {
    return Buffer.buffer(text.replace('\'', '"'));
  }

  private static void assertRedacted(Throwable failure, String expected) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain("SECRET", "7777777");
    assertThat(failure).hasMessageContaining(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'amount':'SECRET'}                      | field amount of Deposit: expected long
          {'amount':['SECRET']}                    | field amount of Deposit: expected long
          {'amount':{'SECRET':1}}                  | field amount of Deposit: expected long
          {'amount':77777777777777777777777}       | field amount of Deposit: a number is out of the range of long
          {'tier':'SECRET'}                        | field tier of Deposit: expected Tier
          {'day':'SECRET'}                         | field day of Deposit: not a valid date
          {'id':'SECRET'}                          | field id of Deposit: expected UUID
          {'scan':'SECRET!'}                       | field scan of Deposit:
          {'source':{'@type':'SECRET'}}            | field source of Deposit: unknown subtype of Source
          {'parts':[{},'SECRET']}                  | field parts[*] of Deposit: expected Cash
          {'byOwner':{'SECRET':{'notes':'SECRET'}}}| field byOwner[*].notes of Deposit: expected int
          {'byNumber':{'SECRET':''}}               | field byNumber of Deposit: expected Integer
          {'parts':[{'memo':'SECRET'}]}            | Cash has no property 'memo'
          {'amount':SECRET}                        | malformed JSON (line 1, column
          {'SECRET':'SECRET                        | malformed JSON
          {} SECRET                                | malformed JSON
          'SECRET'                                 | : expected
          """)
  void aValueThatCannotBeDecodedIsDescribed(String text, String expected) {
    Buffer bytes = json(text);
    for (Codec<Deposit> codec : List.of(VERTX, OWN_MAPPER)) {
      SnapshotFixture group = new SnapshotFixture();
      StateMachine machine = StateMachine.typed(codec, codec, (deposit, index) -> deposit);
      group.base.stateMachine = machine;
      group.lead();
      List<Future<?>> calls = new ArrayList<>();
      calls.add(group.node.apply(bytes));
      calls.add(group.node.typed(Codec.buffer(), codec).apply(bytes));
      calls.add(group.node.read(Consistency.LINEARIZABLE, bytes));
      group.run();

      calls.forEach(call -> assertRedacted(call.cause(), expected));
      assertRedacted(catchThrowable(() -> machine.changes(bytes, 1, 1)), expected);
      assertRedacted(catchThrowable(() -> group.node.typed(codec, codec).decode(bytes)), expected);
      // A command that was not validated is skipped with a warning.
      Throwable unused = catchThrowable(() -> machine.apply(List.of(Command.of(1, bytes))));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'amount':'x'}",
        "{'amount':[]}",
        "{'other':1}",
        "{'iban':{'text':'x'}}",
        "{'amount':x}",
        "{'amount"
      })
  void aFailureKeepsTheClassThatJacksonThrows(String text) {
    Buffer bytes = json(text);
    Throwable original =
        catchThrowable(() -> new ObjectMapper().readValue(bytes.getBytes(), Deposit.class));

    assertThat(catchThrowable(() -> OWN_MAPPER.decode(bytes))).hasSameClassAs(original);
  }

  @Test
  void aValueThatCannotBeEncodedIsDescribed() {
    Codec<Untyped> codec = Codec.json(Untyped.class);
    Untyped value = new Untyped(Map.of("SECRET", List.of(new Object())));
    fixture.base.stateMachine = StateMachine.typed(Codec.string(), codec, (text, index) -> value);
    fixture.lead();
    TypedCommands<Untyped, Untyped> commands = fixture.node.typed(codec, codec);
    Future<Untyped> reply = fixture.node.typed(Codec.string(), codec).apply("x");
    fixture.run();

    String expected = "field values[*][*] of Untyped: No serializer found for class";
    assertRedacted(catchThrowable(() -> commands.encode(value)), expected);
    assertRedacted(reply.cause(), "cannot encode its reply");
    assertThat(logged()).contains(expected);
  }

  @Test
  void theCodecOfJsonObjectsQuotesNothing() {
    assertRedacted(catchThrowable(() -> Codec.json().decode(json("{'a':SECRET}"))), "malformed");
  }

  @Test
  void exceptionsRemainThoseOfJacksonAndVertx() {
    Buffer mismatch = json("{'amount':'SECRET'}");

    assertThatThrownBy(() -> OWN_MAPPER.decode(mismatch))
        .isExactlyInstanceOf(InvalidFormatException.class);
    assertThatThrownBy(() -> VERTX.decode(mismatch))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasCauseExactlyInstanceOf(InvalidFormatException.class);
    assertThatThrownBy(() -> VERTX.decode(json("{SECRET"))).isInstanceOf(DecodeException.class);
  }

  @Test
  void textOfTheApplicationIsKept() {
    for (Codec<Deposit> codec : List.of(VERTX, OWN_MAPPER)) {
      assertThatThrownBy(() -> codec.decode(json("{'iban':{'text':'FR1'}}")))
          .hasMessageContaining("field iban of Deposit: ")
          .hasMessageContaining("no German IBAN: FR1")
          .hasRootCauseMessage("no German IBAN: FR1");
    }
    Codec<Integer> own = Codec.of(number -> null, bytes -> Integer.valueOf(bytes.toString()));
    fixture.base.stateMachine = StateMachine.typed(own, own, (number, index) -> number);
    fixture.lead();
    Future<Buffer> reply = fixture.node.apply(Buffer.buffer("many"));
    fixture.run();

    assertThat(reply.cause()).hasMessageContaining("For input string: \"many\"");
  }
}
