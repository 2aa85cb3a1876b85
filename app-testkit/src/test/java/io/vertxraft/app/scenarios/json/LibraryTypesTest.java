package io.vertxraft.app.scenarios.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import io.vertxraft.app.Write;
import io.vertxraft.app.scenarios.OwnState;
import io.vertxraft.app.testkit.TestModel;
import java.util.Comparator;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Classes in the style of Lombok and Guava work, or are refused with a remedy that works. */
class LibraryTypesTest {

  @JsonDeserialize(builder = Quota.Builder.class)
  static final class Quota {
    final String owner;
    final int limit;

    Quota(String owner, int limit) {
      this.owner = owner;
      this.limit = limit;
    }

    @JsonPOJOBuilder(withPrefix = "")
    static final class Builder {
      private String owner;
      private Integer chosenLimit;

      public Builder owner(String name) {
        owner = "user:" + name;
        return this;
      }

      public Builder limit(int limit) {
        chosenLimit = limit;
        return this;
      }

      public Quota build() {
        return new Quota(owner, chosenLimit == null ? 10 : chosenLimit);
      }
    }
  }

  @Test
  void aBuildersMethodIsCalledOnlyForAPropertyWithoutAField() {
    record Add(Quota quota) implements Write<Quota> {}
    TestModel<String> test =
        TestModel.of(OwnState.none().write("add", Add.class, (s, w, ctx) -> w.quota()));

    Quota received = test.apply(new Add(new Quota.Builder().owner("ada").limit(3).build()));

    assertThat(received.limit).isEqualTo(3);
    assertThat(received.owner).isEqualTo("user:ada");
  }

  interface Multimap {}

  static final class AllArguments {
    final String name;
    final int size;

    AllArguments(String name, int size) {
      this.name = name;
      this.size = size;
    }
  }

  record WithLock(Lock lock) {}

  record WithConcreteLock(ReentrantLock lock) {}

  record WithComparator(Comparator<String> order) {}

  record WithMultimap(Multimap roles) {}

  record WithValue(AllArguments value) {}

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of(WithLock.class, "make the field static or transient"),
        Arguments.of(WithConcreteLock.class, "make the field static or transient"),
        Arguments.of(WithComparator.class, "make the field static or transient"),
        Arguments.of(WithMultimap.class, "pass its Jackson module, such as GuavaModule"),
        Arguments.of(WithValue.class, "annotate one with @JsonCreator"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("refusals")
  void aRefusalNamesARemedyThatWorks(Class<?> type, String remedy) {
    assertThatThrownBy(() -> OwnState.none().event("event", type))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(remedy)
        .hasMessageNotContaining("concrete class");
  }
}
