package io.vertxraft.console.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the row editor compares and merges values. The JSON is written with single quotes. */
@BrowserTest
class RowDifferenceTest {
  private static final String A = "{'qty':1,'sku':'A'}";
  private static final String B = "{'qty':2,'sku':'B'}";
  private static final String C = "{'qty':1,'sku':'C'}";

  private Visitor visitor;

  @Test
  void only_what_has_changed_is_marked(Visitor visitor, PageServer server) {
    this.visitor = visitor.opens(server.preview("healthy", 3));

    assertThat(marked(order(A, B, C), order(B, C)))
        .containsExactly("- {", "- 'qty': 1", "- 'sku': 'A'", "- }");
    assertThat(marked(order(A, B, C), order(B.replace('2', '3'), C)))
        .containsExactly("- {", "- 'qty': 1", "- 'sku': 'A'", "- }", "- 'qty': 2", "+ 'qty': 3");
    assertThat(marked("[0,0,1,0,2]", "[0,1,0,0,2,2]")).hasSize(3);
    assertThat(marked("{'a':1,'b':[]}", "{ 'b': [], 'a': 1 }")).isEmpty();
    assertThat(marked("{'a':[]}", "{'a':[':'],'b':null}")).containsExactly("+ ':'", "+ 'b': null");
    assertThat(marked("9007199254740993", "9007199254740992")).hasSize(2);
    assertThat(marked(null, "{'a':1}")).containsExactly("+ {", "+ 'a': 1", "+ }");
    assertThat(marked("'a'", null)).containsExactly("- 'a'");
  }

  @Test
  void a_long_list_is_compared_too(Visitor visitor, PageServer server) {
    this.visitor = visitor.opens(server.preview("healthy", 3));
    String middle =
        IntStream.range(0, 50_000).mapToObj(String::valueOf).collect(Collectors.joining(","));

    assertThat(marked("[-1," + middle + "]", "[" + middle + "]")).containsExactly("- -1");
    assertThat(marked("[-1," + middle + ",-2]", "[-3," + middle + ",-4]"))
        .containsExactly("- -1", "+ -3", "- -2", "+ -4");
  }

  @Test
  void an_edit_is_applied_to_the_current_row(Visitor visitor, PageServer server) {
    this.visitor = visitor.opens(server.preview("healthy", 3));

    assertThat(
            merged(
                "{'a':1,'n':{'x':1,'y':1}}",
                "{'a':1,'n':{'x':2,'y':1}}",
                "{'a':10.50,'n':{'x':1,'y':3}}"))
        .isEqualTo("{'a':10.50,'n':{'x':2,'y':3}}");
    assertThat(merged("{'a':1,'b':1}", "{'b':1,'c':2}", "{'a':1,'d':3}"))
        .isEqualTo("{'d':3,'c':2}");
    assertThat(merged("{'a':1,'l':[1]}", "{'a':2,'l':[1,2]}", "{'a':3,'l':[3]}"))
        .as("where both have changed a component")
        .isEqualTo("{'a':2,'l':[1,2]}");
    assertThat(
            evaluate(
                "merged(...json).overwritten",
                "{'a':1,'b':1,'c':1,'n':{'l':[1]}}",
                "{'a':2,'b':2,'c':1,'n':{'l':[2]}}",
                "{'a':2,'b':1,'c':3,'n':{'l':[1,9]}}"))
        .isEqualTo(List.of("n.l"));

    String[] subtypes = {
      "{'a':1,'pay':{'Card':{'n':1}}}",
      "{'a':1,'pay':{'Card':{'n':2}}}",
      "{'a':2,'pay':{'Cash':{}}}"
    };
    assertThat(merged(subtypes[0], subtypes[1], subtypes[2]))
        .isEqualTo("{'a':2,'pay':{'Card':{'n':2}}}");
    assertThat(evaluate("merged(...json).overwritten", subtypes)).isEqualTo(List.of("pay"));
    assertThat(merged("{'Card':{}}", "{'Cash':{}}", "{'Gift':{}}")).isEqualTo("{'Cash':{}}");
    assertThat(merged("{'Card':{'m':1,'n':1}}", "{'Card':{'m':2,'n':1}}", "{'Card':{'m':1,'n':2}}"))
        .isEqualTo("{'Card':{'m':2,'n':2}}");
  }

  private static String order(String... lines) {
    return "{'lines':[" + String.join(",", lines) + "],'pay':{'last4':'4242'},'status':'OPEN'}";
  }

  private List<String> marked(String before, String after) {
    String script = "difference(...json).filter(([tag]) => tag !== 'span').map(([, text]) => text)";
    return ((List<?>) evaluate(script, before, after))
        .stream().map(line -> line.toString().replaceAll(" +", " ").replace('"', '\'')).toList();
  }

  private String merged(String base, String edited, String current) {
    return evaluate("merged(...json).text", base, edited, current).toString().replace('"', '\'');
  }

  private Object evaluate(String expression, String... values) {
    return visitor
        .page()
        .evaluate(
            "async (json) => { const load = (name) =>"
                + " import(document.querySelector(`link[href$='/${name}.js']`).href);"
                + " const { difference } = await load('rowdiff');"
                + " const { merged } = await load('rowmerge'); return "
                + expression
                + "; }",
            Stream.of(values).map(json -> json == null ? null : json.replace('\'', '"')).toList());
  }
}
