package io.vertxraft.impl.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the keys that an operator types. */
class KeyFormTest {
  private static final KeyForm STOCK =
      KeyForm.of(
          "stock",
          List.of("bin.sku", "bin.row", "lot"),
          Map.of(
              ".stock[key].bin.sku", "inherited String",
              ".stock[key].bin.row", "Integer",
              ".stock[key].lot", "Boolean"));

  private static byte[] encode(KeyForm form, String text, boolean isPrefix) {
    return form.encode(text, isPrefix, UnaryOperator.identity());
  }

  private static byte[] key(Object... parts) {
    KeyBytes key = new KeyBytes();
    List.of(parts).forEach(key::add);
    return key.toArray();
  }

  @Test
  void readsEveryKindOfKeyAsItIsPrinted() {
    Map<String, Object> samples =
        Map.ofEntries(
            Map.entry("String", "\"a\\\n\u202e\ud800"),
            Map.entry("enum", "OPEN"),
            Map.entry("Long", Long.MIN_VALUE),
            Map.entry("Boolean", false),
            Map.entry("BigDecimal", new BigDecimal("-0.10000000000000000000001")),
            Map.entry("BigInteger as a decimal", new BigDecimal("1e70")),
            Map.entry("Double", Double.NaN),
            Map.entry("Float", 0.1f),
            Map.entry("UUID", new UUID(-1, 2)),
            Map.entry("Instant", Instant.ofEpochSecond(5, 7)),
            Map.entry("LocalDateTime", LocalDateTime.of(2030, 1, 31, 8, 0)),
            Map.entry("LocalDate", LocalDate.of(2030, 1, 31)),
            Map.entry("YearMonth", YearMonth.of(2030, 1)),
            Map.entry("Duration", Duration.ofSeconds(90)));

    samples.forEach(
        (kind, part) -> {
          KeyForm form = KeyForm.of("m", List.of(), Map.of(".m[key]", kind));
          String printed = RowJson.key("m", List.of(), key(part));
          assertThat(encode(form, printed, false)).as(kind).isEqualTo(key(part));
          assertThat(form.print(encode(form, form.template(), false))).isEqualTo(form.template());
        });
  }

  @Test
  void aTextNeedsNoQuotesWhateverItLooksLike() {
    KeyForm form = KeyForm.of("m", List.of(), Map.of(".m[key]", "String"));

    for (String text : List.of("ada", "42", "null", "[1]", "{a", " a ", "")) {
      assertThat(encode(form, text, false)).isEqualTo(key(text));
    }
    assertThat(key("adam")).startsWith(encode(form, "ada", true));
  }

  @Test
  void aRecordIsAnObjectInAnyOrderOrAnArray() {
    byte[] whole = key("a", -3L, true);

    assertThat(encode(STOCK, RowJson.key("stock", STOCK.names(), whole), false)).isEqualTo(whole);
    assertThat(encode(STOCK, "{\"lot\":true,\"bin.row\":-3,\"bin.sku\":\"a\"}", false))
        .isEqualTo(whole);
    assertThat(encode(STOCK, "[\"a\", -3, true]", false)).isEqualTo(whole);
  }

  @Test
  void aTextIsTheStartOfARecordsFirstPartButJsonNamesWholeParts() {
    assertThat(key("adam", 1L, true)).startsWith(encode(STOCK, "ada", true));
    assertThat(encode(STOCK, "[\"ada\"]", true)).isEqualTo(key("ada"));
  }

  @Test
  void spacesAroundANumberAreIgnored() {
    assertThat(encode(KeyForm.TIMERS, " 42 ", false)).isEqualTo(key(42L));
  }

  @Test
  void aUuidThatLacksADigitIsRefused() {
    KeyForm form = KeyForm.of("m", List.of(), Map.of(".m[key]", "UUID"));

    assertThatThrownBy(() -> encode(form, "123e4567-e89b-12d3-a456-42661417400", false))
        .hasMessageContaining("use UUID like");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"lot\":true}",
        "{\"sku\":\"a\"}",
        "[\"a\", \"b\"]",
        "[\"a\", 1, \"yes\"]",
        "[\"a\", 1, true, 4]",
        "[null]",
        "[[\"a\"]]",
        "[\"a\"",
        "[\"a\"] 1"
      })
  void anythingElseGetsTheValidForm(String prefix) {
    assertThatThrownBy(() -> encode(STOCK, prefix, true))
        .hasMessage(
            "the prefix does not fit stock: use {\"bin.sku\": String, \"bin.row\": Integer,"
                + " \"lot\": Boolean}, or its first parts");
  }
}
