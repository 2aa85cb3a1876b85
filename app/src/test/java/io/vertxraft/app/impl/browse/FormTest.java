package io.vertxraft.app.impl.browse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonTypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.app.impl.types.ValueTypes;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The templates, checks and comparisons of what an operator types. */
class FormTest {
  enum Tier {
    BASIC,
    GOLD
  }

  sealed interface Payment {}

  record Card(int last) implements Payment {}

  record Split(List<Payment> parts) implements Payment {}

  record Line(String sku, int count) {}

  record Order(
      UUID tenant,
      Locale locale,
      char grade,
      Tier tier,
      BigDecimal total,
      double weight,
      Instant at,
      List<Line> lines,
      Map<UUID, Line> extras,
      Payment payment,
      Optional<Order> parent) {}

  record Renamed(@JsonProperty("max_age") int age) {
    @JsonProperty
    public int getTwice() {
      return 2 * age;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.CUSTOM, property = "kind")
  @JsonTypeIdResolver(ByValue.class)
  sealed interface Figure {}

  record Circle(int radius) implements Figure {}

  record Drawing(Figure first, Figure second, int layer) {}

  /** Cannot name a type without a value. */
  static final class ByValue extends TypeIdResolverBase {
    @Override
    public String idFromValue(Object value) {
      return value.getClass().getSimpleName();
    }

    @Override
    public String idFromValueAndType(Object value, Class<?> type) {
      return idFromValue(value);
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
      return JsonTypeInfo.Id.CUSTOM;
    }
  }

  record Others(OptionalInt size, Set<Tier> tiers, byte[] image) {}

  private static final String ZERO = new UUID(0, 0).toString();
  private static final Form ROW = Form.ofRow(rowType(Order.class));
  private static final Form CALL = callForm(Order.class);

  private static JavaType typeOf(Class<?> type) {
    return TypeFactory.defaultInstance().constructType(type);
  }

  static ValueType rowType(Class<?> type) {
    return new ValueTypes(Map.of()).of(typeOf(type), "");
  }

  private static Form callForm(Class<?> type) {
    return JsonFormat.standard().formOf(typeOf(type));
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"').replace("ZERO", ZERO);
  }

  @Test
  void theTemplateOfARowHasEveryComponentAndCanBeStored() {
    assertThat(ROW.template())
        .isEqualTo(
            json(
                "{'at':'2030-01-31T08:00:00Z','extras':[['ZERO',{'count':0,'sku':''}]],'grade':'A',"
                    + "'lines':[{'count':0,'sku':''}],'locale':'de-AT','parent':null,"
                    + "'payment':{'Card':{'last':0}},'tenant':'ZERO','tier':'BASIC','total':0,"
                    + "'weight':0}"));
    ROW.check(ROW.template(), "orders", true);
    assertThat(rowType(Order.class).decodes(new Json(ROW.template()))).isTrue();
    assertThat(Form.ofRow(rowType(Others.class)).template())
        .isEqualTo(json("{'image':'','size':0,'tiers':['BASIC']}"));
  }

  @Test
  void theTemplateOfACallHasTheJsonOfTheMapper() throws Exception {
    Order order =
        (Order)
            JsonFormat.standard()
                .inputCodec(typeOf(Order.class), "an order")
                .decode(Buffer.buffer(CALL.template()));

    CALL.check(CALL.template(), "order", true);
    assertThat(order.payment()).isEqualTo(new Card(0));
    assertThat(order.extras()).isEqualTo(Map.of(new UUID(0, 0), new Line("", 0)));
    assertThat(callForm(Renamed.class).template()).isEqualTo(json("{'max_age':0}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'tenant':'123e4567-e89b-12d3-a456-42661417400'} | tenant must be a valid UUID
          {'locale':'de AT'}                               | locale must be a valid Locale
          {'grade':'B+'}                                   | grade must be a valid char
          {'tier':1}                                       | tier must be one of [BASIC, GOLD]
          {'weight':1e999}                                 | weight must be a valid double
          {'weight':null}                                  | weight must be a valid double
          {'at':''}                                        | at must be a valid Instant
          {'parent':{'lines':[{},{'count':''}]}}           | parent.lines[1].count must be a valid int
          {'total':1,'total':2}                            | it is not valid JSON
          """)
  void aMistypedValueIsRefusedWithTheValidForm(String value, String problem) {
    for (Form form : List.of(ROW, CALL)) {
      assertThatThrownBy(() -> form.check(json(value), "orders", false))
          .hasMessageContainingAll(problem, form.template());
    }
  }

  @Test
  void onlyTheMapperOfACallReadsALocaleWithAnUnderscore() {
    String value = json("{'locale':'de_AT'}");

    CALL.check(value, "order", false);
    assertThatThrownBy(() -> ROW.check(value, "orders", false)).hasMessageContaining("de-AT");
  }

  @Test
  void aWriteNeedsTheComponentsOfItsSubtypesToo() {
    String split = json("{'@type':'Split','parts':[{'@type':'Card'}]}");

    assertThatThrownBy(() -> callForm(Payment.class).check(split, "pay", true))
        .hasMessageContaining("parts[0] omits last");
  }

  enum Size {
    @JsonAlias("XL")
    LARGE
  }

  record Parcel(@JsonAlias({"pieces", "n"}) int count, Size size) {}

  @Test
  void aCallMayUseAnAliasWhoseValueIsCheckedLikeAnyOther() {
    Form form = callForm(Parcel.class);

    form.check(json("{'pieces':2,'size':'XL'}"), "send", true);
    assertThatThrownBy(() -> form.check(json("{'n':2.5,'size':'XL'}"), "send", true))
        .hasMessageContaining("count must be a valid int");
    assertThatThrownBy(() -> form.check(json("{'n':2,'count':3,'size':'XL'}"), "send", true))
        .hasMessageContaining("has count under two names");
    assertThatThrownBy(() -> form.check(json("{'n':2,'size':'XS'}"), "send", true))
        .hasMessageContaining("size must be one of [LARGE]");
  }

  @Test
  void aTypeWhoseResolverNeedsAValueIsLeftToTheMapper() {
    Form form = callForm(Drawing.class);

    assertThat(form.template()).isEqualTo(json("{'first':null,'second':null,'layer':0}"));
    form.check(
        json("{'first':{'kind':'Circle','radius':1},'second':null,'layer':1}"), "draw", true);
  }

  @Test
  void aCompleteValueHasUnsetComponentsAndKeepsUnknownOnes() {
    assertThat(ROW.complete(json("{'later':1.50,'lines':[{},null],'payment':{'Card':{}}}")))
        .contains(
            json("'later':1.50,'lines':[{'count':0,'sku':null},null],'locale':null"),
            json("'payment':{'Card':{'last':0}}"));
  }

  @Test
  void valuesAreComparedByStructure() {
    String stored = json("{'lines':[{'sku':'a'},{'sku':'b'}],'total':10.50}");

    assertThat(
            ROW.isSame(
                json("{'total':10.5,'at':null,'lines':[{'sku':'a','count':0},{'sku':'b'}]}"),
                stored))
        .isTrue();
    assertThat(ROW.isSame(json("{'lines':[{'sku':'b'},{'sku':'a'}],'total':10.50}"), stored))
        .isFalse();
    assertThat(ROW.isSame(json("{'lines':[{'sku':'a'},{'sku':'b'}]}"), stored)).isFalse();
    assertThat(ROW.isSame(json("{'total':9007199254740992}"), json("{'total':9007199254740993}")))
        .isFalse();
  }
}
