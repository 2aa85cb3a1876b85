package io.vertxraft.tools.endurance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ValuesTest {
  @ParameterizedTest
  @EnumSource
  void a_value_reveals_its_version_and_whether_it_is_intact(Workload workload) {
    Values values = new Values(workload);
    for (int key = 0; key < 10; key++) {
      Buffer value = values.of(key, 5);

      assertThat(value.length()).isEqualTo(workload.valueBytes(key, 5)).isLessThan(1 << 20);
      assertThat(values.version(key, value)).isEqualTo(5);
      assertThat(values.version(key + 1, value)).isEqualTo(Reading.DAMAGED);
      assertThat(values.version(key, value.slice(0, value.length() - 1)))
          .isEqualTo(Reading.DAMAGED);
      int last = value.length() - 1;
      value.setByte(last, (byte) (value.getByte(last) + 1));
      assertThat(values.version(key, value)).isEqualTo(Reading.DAMAGED);
    }
  }
}
