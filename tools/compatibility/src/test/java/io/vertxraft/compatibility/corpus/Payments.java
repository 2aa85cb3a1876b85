package io.vertxraft.compatibility.corpus;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.math.BigDecimal;
import java.net.URI;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Stores the annotated classes of a REST API as they are. */
@SuppressWarnings("deprecation") // the JSON state
public final class Payments implements Sample {
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = Card.class, name = "card"),
    @JsonSubTypes.Type(value = Wallet.class, name = "wallet")
  })
  interface Method {}

  record Card(@JsonProperty("last_four") String lastFour, YearMonth expires) implements Method {}

  record Wallet(URI provider, Map<String, Object> metadata) implements Method {}

  static final class Iban {
    private final String text;

    @JsonCreator
    Iban(String text) {
      this.text = text;
    }

    @JsonValue
    @Override
    public String toString() {
      return text;
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Payment(Iban payee, BigDecimal amount, Currency currency, Method method, String note) {}

  static class State {
    @JsonProperty("all_payments")
    final List<Payment> payments = new ArrayList<>();

    @JsonIgnore int lookups;
  }

  record Pay(String payee, BigDecimal amount, String currency, Method method, String note)
      implements Write<Integer> {}

  record Statement() implements Query<List<String>> {}

  record Totals() implements Query<Map<String, BigDecimal>> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "pay",
            Pay.class,
            (state, pay, ctx) -> {
              state.lookups++;
              state.payments.add(
                  new Payment(
                      new Iban(pay.payee()),
                      pay.amount(),
                      Currency.getInstance(pay.currency()),
                      pay.method(),
                      pay.note().strip()));
              return state.payments.size();
            })
        .query(
            "statement",
            Statement.class,
            (state, query) -> state.payments.stream().map(Payment::toString).toList())
        .query(
            "totals",
            Totals.class,
            (state, query) ->
                state.payments.stream()
                    .collect(
                        Collectors.toMap(
                            payment -> payment.currency().getCurrencyCode(),
                            Payment::amount,
                            BigDecimal::add,
                            TreeMap::new)));
  }

  private static final Method CARD = new Card("4242", YearMonth.of(2033, 1));
  private static final Method WALLET =
      new Wallet(URI.create("urn:wallet:1"), Map.of("device", "phone"));

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Pay("DE01", new BigDecimal("10.50"), "EUR", CARD, "rent"),
        new Pay("FR02", new BigDecimal("1E+3"), "JPY", WALLET, "tea"),
        new Pay("DE01", new BigDecimal("0.10"), "EUR", CARD, "fee"),
        new Pay("GB03", new BigDecimal("7"), "GBP", WALLET, " "),
        new Pay("DE01", new BigDecimal("-0.60"), "EUR", CARD, "refund"),
        new Pay("FR02", BigDecimal.ONE, "JPY", CARD, ""));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Statement(), new Totals());
  }
}
