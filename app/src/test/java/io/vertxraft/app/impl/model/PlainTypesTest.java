package io.vertxraft.app.impl.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.vertxraft.app.Query;
import java.beans.Transient;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each record is a query whose reply is another such record. */
class PlainTypesTest {
  enum Tier {
    BASIC
  }

  record Ordinary(String name, Tier tier, Ordinary parent) implements Query<Optional<Ordinary>> {}

  interface Hiding {
    @JsonIgnore
    String secret();
  }

  interface HidingByParent extends Hiding {}

  @JsonIgnoreProperties("secret")
  interface Listing {}

  interface ListingByParent extends Listing {}

  record ByMethod(String secret) implements HidingByParent, Query<ByMethod> {}

  record ByType(String secret) implements ListingByParent, Query<ByType> {}

  record ByParameter(String name) implements Query<ByParameter> {
    @SuppressWarnings("RedundantRecordConstructor")
    ByParameter(@JsonProperty("other") String name) {
      this.name = name;
    }
  }

  record ByTransient(@Transient String secret) implements Query<ByTransient> {}

  record ByFactory(String name) implements Query<ByFactory> {
    @JsonCreator
    static ByFactory of(String name) {
      return new ByFactory(name.strip());
    }
  }

  interface Coded {
    @JsonValue
    int ordinal();
  }

  enum Level implements Coded {
    LOW
  }

  enum Renamed {
    @JsonProperty("low")
    LOW
  }

  record ByEnumMethod(Level level) implements Query<Level> {}

  record ByConstant(Renamed level) implements Query<Renamed> {}

  @Test
  void recordsAndEnumsWithoutConfigurationArePlain() {
    assertThat(PlainTypes.of(Ordinary.class)).isEqualTo(new PlainTypes(true, true));
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        ByMethod.class,
        ByType.class,
        ByParameter.class,
        ByTransient.class,
        ByFactory.class,
        ByEnumMethod.class,
        ByConstant.class
      })
  void whatJacksonFindsAnywhereMakesATypeTakeItsJson(Class<?> query) {
    assertThat(PlainTypes.of(query)).isEqualTo(PlainTypes.NONE);
  }
}
