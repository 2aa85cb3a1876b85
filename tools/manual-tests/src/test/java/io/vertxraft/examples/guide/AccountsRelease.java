package io.vertxraft.examples.guide;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.vertx.core.Future;
import io.vertxraft.Codec;
import io.vertxraft.SnapshotReader;
import io.vertxraft.SnapshotWriter;
import io.vertxraft.TypedStateMachine;
import io.vertxraft.examples.guide.Accounts.Payment;
import java.util.function.Function;

/**
 * One release of {@link Accounts}.
 *
 * @param commands the codec of the release's command type
 * @param command creates that release's form of a payment
 */
record AccountsRelease<C>(
    Codec<C> commands, Function<Payment, C> command, TypedStateMachine<C, Long> stateMachine) {
  /** The releases in their order. */
  enum Name {
    FIRST,
    FEE_ADDED,
    /** The mistake: the codec rejects the removed field. */
    MEMO_REMOVED_CARELESSLY,
    MEMO_REMOVED
  }

  record First(String account, long amount, String memo) {}

  record FeeAdded(
      String account,
      long amount,
      String memo,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long fee) {}

  record Careless(
      String account, long amount, @JsonInclude(JsonInclude.Include.NON_NULL) Long fee) {}

  static AccountsRelease<?> of(Name name) {
    return switch (name) {
      case FIRST ->
          new AccountsRelease<>(
              Codec.json(First.class),
              p -> new First(p.account(), p.amount(), "rent"),
              new Variant<>(0, c -> new Payment(c.account(), c.amount(), null)));
      case FEE_ADDED ->
          new AccountsRelease<>(
              Codec.json(FeeAdded.class),
              p -> new FeeAdded(p.account(), p.amount(), "rent", p.fee()),
              new Variant<>(1, c -> new Payment(c.account(), c.amount(), c.fee())));
      case MEMO_REMOVED_CARELESSLY ->
          new AccountsRelease<>(
              Codec.json(Careless.class),
              p -> new Careless(p.account(), p.amount(), p.fee()),
              new Variant<>(1, c -> new Payment(c.account(), c.amount(), c.fee())));
      case MEMO_REMOVED -> new AccountsRelease<>(Codec.json(Payment.class), p -> p, new Accounts());
    };
  }

  /** The same bookkeeping with another command type and application version. */
  private static final class Variant<C> implements TypedStateMachine<C, Long> {
    private final Accounts accounts = new Accounts();
    private final int version;
    private final Function<C, Payment> payment;

    Variant(int version, Function<C, Payment> payment) {
      this.version = version;
      this.payment = payment;
    }

    @Override
    public int applicationVersion() {
      return version;
    }

    @Override
    public int requiredVersion(C command) {
      return accounts.requiredVersion(payment.apply(command));
    }

    @Override
    public Long apply(C command, long index) {
      return accounts.apply(payment.apply(command), index);
    }

    @Override
    public Long query(C query) {
      return accounts.query(payment.apply(query));
    }

    @Override
    public Future<Long> stateChecksum() {
      return accounts.stateChecksum();
    }

    @Override
    public Future<Void> saveSnapshot(SnapshotWriter writer) {
      return accounts.saveSnapshot(writer);
    }

    @Override
    public Future<Void> loadSnapshot(SnapshotReader reader) {
      return accounts.loadSnapshot(reader);
    }
  }
}
