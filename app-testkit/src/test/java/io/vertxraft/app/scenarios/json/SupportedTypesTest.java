package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.impl.json.values.ValueTypes;
import io.vertxraft.app.testkit.TestModel;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Collections;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each row of {@link ValueTypes} loads with its class and with all that its methods show. */
@SuppressWarnings("deprecation") // the JSON state
class SupportedTypesTest {
  private static final ZonedDateTime TIME =
      ZonedDateTime.parse("2021-10-31T02:30:05.123456789+01:00[Europe/Berlin]");

  static class State {
    final List<Map.Entry<String, List<Long>>> entries = new ArrayList<>();
    final Map<String, Object> byName = new TreeMap<>();
    final Map<Date, List<Date>> byDate = new TreeMap<>();
    final List<Long> numbers = new ArrayList<>();
    final List<Long> readOnly = Collections.unmodifiableList(numbers);
    final Set<String> names = byName.keySet();
    Object any;
    Number amount;
    Date at;
    Collection<String> distinct;

    /** The values of a cycle are read from buffers. */
    State self;
  }

  private static final RaftModel<State> MODEL = RaftModel.json(State.class, State::new);

  private final TestModel<State> model = TestModel.of(MODEL);

  static List<Object> samples() throws IOException {
    long millis = TIME.toInstant().toEpochMilli();
    List<Object> all =
        new ArrayList<>(List.of(true, (byte) 1, (short) 1, 1, 1L, 0.1f, 'c', "text"));
    Collections.addAll(all, 0.1, -0.0, Double.NaN, -0.0f, BigInteger.ONE, new BigDecimal("10.50"));
    Collections.addAll(all, new AtomicInteger(1), new AtomicLong(1), new AtomicBoolean(true));
    Collections.addAll(all, new UUID(1, 2), new StringBuilder("a"), new StringBuffer("a"));
    Collections.addAll(all, TIME, TIME.toInstant(), TIME.getZone(), TIME.getOffset());
    Collections.addAll(all, TIME.toLocalDate(), TIME.toLocalTime(), TIME.toLocalDateTime());
    Collections.addAll(all, TIME.toOffsetDateTime(), TIME.toOffsetDateTime().toOffsetTime());
    Collections.addAll(all, Year.of(7), YearMonth.from(TIME), MonthDay.from(TIME));
    Collections.addAll(all, Duration.ofNanos(-1), Period.of(0, 14, 40), new Date(millis));
    Collections.addAll(all, new Time(millis), new java.sql.Date(millis));
    Collections.addAll(all, Timestamp.from(TIME.toInstant()), GregorianCalendar.from(TIME));
    all.add(Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"), Locale.FRANCE));
    Collections.addAll(all, TimeZone.getTimeZone("Asia/Tokyo"), Currency.getInstance("CHF"));
    Collections.addAll(all, URI.create("a:b#c"), URI.create("file:/a").toURL(), new File("a/b"));
    Collections.addAll(all, Path.of("a").toAbsolutePath(), Path.of("a/b"), StandardCharsets.UTF_16);
    Collections.addAll(all, Locale.forLanguageTag("zh-Hant-TW"), Locale.ROOT);
    all.add(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    all.add(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 80));
    Collections.addAll(all, new byte[] {1}, Buffer.buffer("a"), BitSet.valueOf(new long[] {0, -1}));
    all.add(ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putInt(7));
    all.add(Pattern.compile("a", Pattern.CASE_INSENSITIVE));
    Collections.addAll(all, new JsonObject().put("a", 1L), new JsonArray().add(1L));
    return all;
  }

  private static List<Map.Entry<String, List<Long>>> entries(List<Long> value) {
    return List.of(
        Map.entry("a", value),
        new AbstractMap.SimpleEntry<>("b", value),
        new AbstractMap.SimpleImmutableEntry<>("c", null));
  }

  /** Returns what to compare, because some types have no complete {@code equals}. */
  private static Object shown(Object value) {
    if (value instanceof ByteBuffer buffer) {
      return buffer + " " + buffer.order() + Arrays.toString(buffer.array());
    } else if (value instanceof Pattern pattern) {
      return pattern + " " + pattern.flags();
    }
    return value instanceof Appendable || value.getClass().getName().contains("Atomic")
        ? value.toString()
        : value;
  }

  @Test
  void everyRowHasASample() throws IOException {
    List<Object> samples = samples();
    samples.addAll(entries(List.of()));

    assertThat(ValueTypes.all()).allMatch(type -> samples.stream().anyMatch(type::isInstance));
  }

  static Stream<Arguments> arguments() throws IOException {
    return samples().stream().map(value -> Arguments.of(value.getClass().getName(), value));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("arguments")
  void aValueIsExact(String type, Object value) {
    model.state().any = value;
    model.state().byName.put("nested", List.of(value));
    model.restart().state().self = model.state();
    State state = model.restart().upgradeTo(MODEL.version(1).migrate((from, json) -> json)).state();

    for (Object loaded : List.of(state.any, ((List<?>) state.byName.get("nested")).get(0))) {
      assertThat(loaded.getClass().getName()).isEqualTo(type);
      assertThat(shown(loaded)).isEqualTo(shown(value));
    }
  }

  @Test
  void aValueMayBeOfASubclass() {
    model.state().amount = 1L;
    model.state().at = Timestamp.from(TIME.toInstant());
    model.state().distinct = new TreeSet<>(Set.of("a"));
    State state = model.restart().state();

    assertThat(state.amount).isEqualTo(1L);
    assertThat(state.at.toInstant()).isEqualTo(TIME.toInstant());
    assertThat(state.distinct).isInstanceOf(TreeSet.class);
  }

  @Test
  void anEntryIsItsKeyAndValue() {
    model.state().entries.addAll(entries(model.state().numbers));
    State state = model.restart().state();
    state.numbers.add(1L);

    assertThat(state.entries)
        .zipSatisfy(
            entries(List.of(1L)),
            (loaded, saved) -> assertThat(loaded).isEqualTo(saved).hasSameClassAs(saved));
  }

  @Test
  void aDateMayBeAKeyAndAValue() {
    Date date = new Date(1);
    model.state().byDate.put(date, List.of(date));

    assertThat(model.restart().state().byDate).containsEntry(date, List.of(date));
  }

  @Test
  void aViewStillShowsItsContainer() {
    IntStream.range(0, 15_000).forEach(i -> model.state().byName.put("k" + i, i));
    State state = model.restart().restart().state();
    state.numbers.add(1L);
    state.byName.put("new", 1);

    assertThat(state.readOnly).containsExactly(1L).isUnmodifiable();
    assertThat(state.names).hasSize(15_001);
  }

  @Test
  void anUntypedValueOfAnotherClassIsRefused() {
    for (Object value : List.of(new int[] {1}, Optional.empty(), Map.of(1, 2))) {
      model.state().byName.put("a", value);
      assertThatThrownBy(model::restart, "%s", value).hasMessageContaining("State.byName");
    }
  }
}
