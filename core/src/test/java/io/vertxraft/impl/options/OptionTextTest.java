package io.vertxraft.impl.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OptionTextTest {
  @ParameterizedTest
  @CsvSource({
    "leaseMs, 700, 700",
    "leaseMs, ' 7_000 ', 7000",
    "leaseMs, 2.5s, 2500",
    "leaseMs, 3 min, 180000",
    "leaseMs, 4 Hours, 14400000",
    "leaseMs, pt1m30s, 90000",
    "leaseMs, 2d, 172800000",
    "--lease-ms, 9s, 9000",
    "--interval-s, 90, 90",
    "--interval-s, 5m, 300",
    "--interval-s, PT1H, 3600",
    "cacheBytes, 3e3, 3000",
    "cacheBytes, 2 KB, 2048",
    "cacheBytes, 1.5GiB, 1610612736",
    "cacheBytes, 20Mi, 20971520",
    "cacheBytes, 77b, 77",
    "--cache-bytes, 8m, 8388608",
    "driftPercent, 12 %, 12",
    "entriesMax, +1_000, 1000"
  })
  void numbersHaveTheUnitsOfTheirOption(String option, String text, BigDecimal value) {
    assertThat(OptionText.number(option, option, text)).isEqualByComparingTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "leaseMs, '7,000'",
    "leaseMs, 5x",
    "leaseMs, 5MB",
    "leaseMs, P",
    "leaseMs, soon",
    "leaseMs, 1e999999999",
    "cacheBytes, 5s",
    "cacheBytes, 5%",
    "entriesMax, 5s",
    "entriesMax, 5K",
    "entriesMax, ''"
  })
  void anInvalidNumberIsRefusedByName(String option, String text) {
    assertThatThrownBy(() -> OptionText.number("the-key", option, text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("the-key is '" + text + "'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "Yes", " ON", "1"})
  void switchesAreOn(String text) {
    assertThat(OptionText.bool("x", text)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FALSE", "no", "off\r", "0"})
  void switchesAreOff(String text) {
    assertThat(OptionText.bool("x", text)).isFalse();
  }

  @Test
  void listsAcceptAnySeparator() {
    assertThat(OptionText.list(" a, b;c\r\nd,,")).isEqualTo(List.of("a", "b", "c", "d"));
  }

  @Test
  void aFileIsUtf8WithOrWithoutAByteOrderMark() {
    String text = "zwölf\r\n";
    for (String saved : List.of(text, "\uFEFF" + text)) {
      assertThat(OptionText.ofFile("it", saved.getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
    }
    assertThatThrownBy(() -> OptionText.ofFile("it", text.getBytes(StandardCharsets.UTF_16)))
        .hasMessage("it is not UTF-8 text: save it as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "leaesMs, leaseMs",
    "lease, leaseMs",
    "maxEntries, entriesMax",
    "cacheSize, cacheBytes",
    "home,",
    "data,"
  })
  void theOptionThatWasMeantIsFound(String key, String meant) {
    assertThat(OptionNames.nearest(key, List.of("cacheBytes", "entriesMax", "leaseMs")))
        .isEqualTo(meant);
  }
}
