package io.vertxraft.app.impl.browse;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.impl.types.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A correction must name each component that it would clear. */
class OmittedComponentsTest {
  record Line(String sku, long count) {}

  sealed interface Payment {}

  record Card(String owner, long last) implements Payment {}

  record Cash(String owner) implements Payment {}

  record Order(long total, Line gift, List<Line> lines, Map<String, Line> byShop, Payment paid) {}

  private static final Form FORM = Form.ofRow(FormTest.rowType(Order.class));

  private static void check(String stored, String given) {
    FORM.requireNamed(parse(given), parse(stored));
  }

  private static Json parse(String singleQuoted) {
    return Json.parse("it", singleQuoted.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {'total':5,'gift':{}} | {} | it omits gift, total,
          {'gift':{'sku':'a','count':1}} | {'gift':{'sku':'b'}} | gift omits count
          {'lines':[{'sku':'a'},{'sku':'b','count':1}]} | {'lines':[{'sku':'c'}]} | lines[*] omits count
          {'lines':[{},{'count':1}]} | {'lines':[{},{}]} | lines[*] omits count
          {'byShop':[['x',{'count':1}]]} | {'byShop':[['x',{'sku':'a'}]]} | byShop[*] omits count
          {'paid':{'Card':{'last':1}}} | {'paid':{'Card':{'owner':'a'}}} | paid.Card omits last
          """)
  void anOmissionIsRefused(String stored, String given, String message) {
    assertThatThrownBy(() -> check(stored, given)).hasMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          null | {}
          {'total':0,'unknown':1} | {}
          {'total':5,'gift':{'count':1}} | {'total':0,'gift':null}
          {'lines':[{'sku':'a','count':1},{'sku':'b'}]} | {'lines':[{'sku':'b'}]}
          {'lines':[{'sku':'a','count':1}]} | {'lines':[{'sku':'b'},{'count':1,'sku':'a'}]}
          {'lines':[{'count':1},{'sku':'b'}]} | {'lines':[{'count':1},{'sku':'c'}]}
          {'byShop':[['x',{'count':1}]]} | {'byShop':[['y',{'sku':'a'}]]}
          {'paid':{'Card':{'owner':'a','last':1}}} | {'paid':{'Cash':{}}}
          """)
  void clearingRemovingAndAddingAreAccepted(String stored, String given) {
    check(stored, given);
  }
}
