package io.vertxraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The format of {@link Codec#json(Class)}, and what it refuses. */
class JsonCodecTest {
  sealed interface Op {}

  record Hold(int seat) implements Op {}

  @JsonTypeName("free")
  record Release(int seat) implements Op {}

  sealed interface Admin extends Op {}

  record Reset() implements Admin {}

  enum Mode implements Admin {
    OPEN
  }

  record Pay(BigDecimal amount) {}

  record Box<T>(T value) {}

  record Binary(Instant at, byte[] bytes, Buffer buffer, JsonObject json) {}

  private static <T> void assertWritten(Codec<T> codec, T value, String json) throws Exception {
    Buffer bytes = codec.encode(value);
    assertThat(bytes).hasToString(json.replace('\'', '"'));
    assertThat(codec.decode(bytes))
        .usingRecursiveComparison()
        .withEqualsForType(Double::equals, Double.class)
        .isEqualTo(value);
  }

  private static <T> T decode(Class<T> type, String json) throws Exception {
    return Codec.json(type).decode(Buffer.buffer(json.replace('\'', '"')));
  }

  private static <T> void assertRefused(Codec<T> codec, T value, String message) {
    assertThatThrownBy(() -> codec.encode(value)).hasMessageContaining(message);
  }

  @Test
  void scalarsEnumsListsArraysAndNullAreValues() throws Exception {
    assertWritten(Codec.json(Long.class), Long.MAX_VALUE, "9223372036854775807");
    assertWritten(Codec.json(boolean.class), true, "true");
    assertWritten(Codec.json(String.class), "", "''");
    assertWritten(Codec.json(double[].class), new double[] {Double.NaN}, "['NaN']");
    assertWritten(Codec.json(Mode.class), Mode.OPEN, "'OPEN'");
    assertWritten(Codec.json(int[].class), new int[] {1, 2}, "[1,2]");
    assertWritten(Codec.json(LocalDate.class), LocalDate.of(2024, 2, 29), "'2024-02-29'");
    assertWritten(Codec.json(Object.class), List.of("a"), "['a']");
    assertWritten(Codec.json(Pay.class), null, "null");
    assertWritten(Codec.json(Op.class), null, "null");
  }

  @Test
  void aDecimalIsWrittenAsAStringAndANumberIsReadAsBefore() throws Exception {
    assertWritten(Codec.json(Pay.class), new Pay(new BigDecimal("19.90")), "{'amount':'19.90'}");

    assertThat(decode(Pay.class, "{'amount':98765432109876.5432}").amount())
        .isEqualTo(new BigDecimal("98765432109876.55"));
  }

  @Test
  void theTypesOfVertxKeepTheirFormat() throws Exception {
    byte[] bytes = {-5, -1};
    Binary value = new Binary(Instant.EPOCH, bytes, Buffer.buffer(bytes), JsonObject.of("n", 5L));

    assertThat(Codec.json(Binary.class).encode(value))
        .isEqualTo(JsonObject.mapFrom(value).toBuffer())
        .hasToString(
            "{\"at\":\"1970-01-01T00:00:00Z\",\"bytes\":\"-_8\",\"buffer\":\"-_8\",\"json\":{\"n\":5}}");
  }

  @Test
  void aValueDeclaredAsASealedTypeCarriesItsTypeName() throws Exception {
    Codec<Op> codec = Codec.json(Op.class);

    assertWritten(codec, new Hold(7), "{'@type':'Hold','seat':7}");
    assertWritten(codec, new Release(7), "{'@type':'free','seat':7}");
    assertWritten(codec, new Reset(), "{'@type':'Reset'}");
    assertWritten(codec, Mode.OPEN, "['Mode','OPEN']");
    assertWritten(Codec.json(Hold.class), new Hold(7), "{'seat':7}");
    assertWritten(
        JacksonCodecs.of(new TypeReference<Box<List<Op>>>() {}),
        new Box<>(List.of(new Reset())),
        "{'value':[{'@type':'Reset'}]}");
  }

  sealed interface Twins {
    interface Left {
      record Same() implements Twins {}
    }

    record Same() implements Twins {}
  }

  @Test
  void subtypesWithTheSameNameAreRefused() {
    assertRefused(Codec.json(Twins.class), new Twins.Same(), "rename one with @JsonTypeName");
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Annotated.One.class, name = "one"))
  sealed interface Annotated {
    record One(int n) implements Annotated {}
  }

  @JsonDeserialize(as = Mapped.Only.class)
  sealed interface Mapped {
    record Only(int n) implements Mapped {}
  }

  record AllRefined(@JsonDeserialize(contentAs = Hold.class) List<Op> ops) {}

  record Refined(@JsonDeserialize(as = Hold.class) Op op) {}

  @Test
  void aSealedTypeThatJacksonAlreadyMapsKeepsItsFormat() throws Exception {
    assertWritten(Codec.json(Annotated.class), new Annotated.One(1), "{'kind':'one','n':1}");
    assertWritten(Codec.json(Mapped.class), new Mapped.Only(1), "{'n':1}");
    assertWritten(Codec.json(Refined.class), new Refined(new Hold(1)), "{'op':{'seat':1}}");
    assertWritten(
        Codec.json(AllRefined.class), new AllRefined(List.of(new Hold(1))), "{'ops':[{'seat':1}]}");
  }

  /** Jackson would create it from a bare string. */
  public static class Named {
    public String name;

    public Named() {}

    public Named(String name) {
      this.name = name;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "'a'", "5", "[]", "{'name':'a','new':1}", "{'name':'a'} 1", "null 1"})
  void commandsThatEarlierReleasesSkippedAreStillRejected(String json) {
    assertThatThrownBy(() -> decode(Named.class, json)).isInstanceOf(Exception.class);
  }

  @Test
  void aSealedCommandWithoutATypeNameIsStillRejected() {
    assertThatThrownBy(() -> decode(Op.class, "{'seat':7}")).hasMessageContaining("@type");
  }

  @Test
  void nullIsAReplyButNoCommand() {
    Codec<Pay> commands = JsonCodec.forCommands(Codec.json(Pay.class));

    assertRefused(commands, null, "must not be null");
    assertThatThrownBy(() -> commands.decode(Buffer.buffer("null")))
        .hasMessageContaining("must not be null");
  }

  @Test
  void aFieldOfTypeObjectTakesOnlyWhatJsonCanDistinguish() throws Exception {
    Codec<Box<Object>> codec = JacksonCodecs.of(new TypeReference<>() {});

    assertWritten(codec, new Box<>(List.of(1, 0.5, "a")), "{'value':[1,0.5,'a']}");
    assertRefused(
        codec,
        new Box<>(Map.of("secret", List.of(5L))),
        "$.value[*][0] is a java.lang.Long and would arrive as a java.lang.Integer");
    for (Object lossy :
        List.of(Double.NaN, BigDecimal.TEN, new Hold(1), Set.of(1), Mode.OPEN, Map.of(1, 2))) {
      assertRefused(codec, new Box<>(lossy), "would arrive as");
    }
  }

  @Test
  void aNumberThatAJsonObjectInARecordWouldRoundIsRefused() {
    JsonObject json = JsonObject.of("n", new BigDecimal("98765432109876.5432"));

    assertRefused(Codec.json(Binary.class), new Binary(null, null, null, json), "$.json[*]");
  }

  public static class Bean {
    public String shown;
    int hidden;
    transient int cached;
    @JsonIgnore int ignored;
  }

  public static class SubBean extends Bean {}

  public static class WiderBean extends Bean {
    public int more;
  }

  @Test
  void stateThatJacksonDoesNotSeeIsRefusedUnlessItIsExcluded() throws Exception {
    Codec<Bean> codec = Codec.json(Bean.class);
    Bean bean = new Bean();
    bean.cached = 1;
    bean.ignored = 1;
    assertThat(codec.encode(bean)).hasToString("{\"shown\":null}");

    bean.hidden = 1;
    assertRefused(codec, bean, "$.hidden would arrive with another value");
    assertRefused(codec, new SubBean(), "SubBean and would arrive as");
    assertRefused(codec, new WiderBean(), "has no property 'more'");
  }

  public static class Parent {
    @JsonManagedReference public Child child;
    public Set<Bean> beans = new HashSet<>();
    public Collection<String> names = Set.of("b", "a");
    private final Map<String, String> rest = new HashMap<>();

    @JsonAnyGetter
    Map<String, String> rest() {
      return rest;
    }

    @JsonAnySetter
    void put(String key, String value) {
      rest.put(key, value);
    }
  }

  public static class Child {
    @JsonBackReference public Parent parent;
    public int age;
  }

  @Test
  void beansWithoutEqualsMayFormSetsAndCycles() throws Exception {
    Parent parent = new Parent();
    parent.child = new Child();
    parent.child.parent = parent;
    parent.put("any", "value");
    for (int i = 0; i < 20; i++) {
      Bean bean = new Bean();
      bean.shown = "bean " + i;
      parent.beans.add(bean);
    }
    Codec<Parent> codec = Codec.json(Parent.class);

    Parent received = codec.decode(codec.encode(parent));

    assertThat(received.child.parent).isSameAs(received);
    assertThat(received.beans).hasSize(20);
    assertThat(received.names).containsExactly("a", "b");
  }

  @Test
  void unorderedSetsAndMapsAreSortedAndOrderedOnesKeepTheirOrder() throws Exception {
    assertThat(
            JacksonCodecs.of(new TypeReference<Map<Integer, Set<Op>>>() {})
                .encode(Map.of(10, Set.of(new Release(1), new Hold(2), new Hold(1)), 9, Set.of())))
        .hasToString(
            "{'9':[],'10':[{'@type':'Hold','seat':1},{'@type':'free','seat':1},{'@type':'Hold','seat':2}]}"
                .replace('\'', '"'));

    Map<String, Integer> ranking = new LinkedHashMap<>();
    ranking.put("z", 2);
    ranking.put("a", 1);
    assertThat(
            JacksonCodecs.of(new TypeReference<Map<String, Integer>>() {})
                .encode(Collections.unmodifiableMap(ranking)))
        .hasToString("{\"z\":2,\"a\":1}");
  }

  /** Has only accessors, whose order reflection does not define. */
  public static class Accessors {
    private final int[] values = new int[2];

    public int getB() {
      return values[0];
    }

    public void setB(int b) {
      values[0] = b;
    }

    public int getA() {
      return values[1];
    }

    public void setA(int a) {
      values[1] = a;
    }
  }

  @Test
  void propertiesWithoutAFieldAreSortedByName() throws Exception {
    assertWritten(Codec.json(Accessors.class), new Accessors(), "{'a':0,'b':0}");
  }

  record Code(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  private static <T> JsonDeserializer<T> fromText(Codec.Step<String, T> parser) {
    return new JsonDeserializer<>() {
      @Override
      public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
        try {
          return parser.apply(json.getText());
        } catch (Exception e) {
          throw new IOException(e);
        }
      }
    };
  }

  @Test
  void aModuleRegisteredWithVertxAfterTheFirstUseIsApplied() throws Exception {
    Codec<Code> codec = Codec.json(Code.class);
    Codec.json(Long.class).encode(1L);

    DatabindCodec.mapper()
        .registerModule(
            new SimpleModule()
                .addSerializer(Code.class, ToStringSerializer.instance)
                .addDeserializer(Code.class, fromText(Code::new)));

    assertWritten(codec, new Code("x"), "'x'");
  }

  record Invoice(BigDecimal netAmount, LocalDate dueDate, Op op) {}

  @Test
  void anOwnMapperDecidesTheFormatAndIsNotModified() throws Exception {
    ObjectMapper mapper =
        new ObjectMapper()
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .registerModule(
                new SimpleModule()
                    .addDeserializer(
                        LocalDate.class,
                        fromText(text -> LocalDate.parse(text.replace('/', '-')))));
    Codec<Invoice> codec = JacksonCodecs.of(mapper, Invoice.class);

    assertWritten(
        codec,
        new Invoice(new BigDecimal("98765432109876.5400"), LocalDate.EPOCH, new Reset()),
        "{'net_amount':98765432109876.5400,'due_date':'1970-01-01','op':{'@type':'Reset'}}");
    assertThat(codec.decode(Buffer.buffer("{\"due_date\":\"1970/01/01\"}")).dueDate())
        .isEqualTo(LocalDate.EPOCH);
    assertThat(mapper.writeValueAsString(new Op[] {new Reset()})).isEqualTo("[{}]");
  }
}
