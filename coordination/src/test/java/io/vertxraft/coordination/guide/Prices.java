package io.vertxraft.coordination.guide;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationMap;
import io.vertxraft.coordination.MapWatch;
import io.vertxraft.coordination.PutOptions;
import java.util.Map;

/** Prices in cents, shared by all nodes. */
public class Prices {
  private static final Codec<Long> CENTS =
      Codec.of(cents -> Buffer.buffer().appendLong(cents), bytes -> bytes.getLong(0));

  private final CoordinationMap<String, Long> prices;

  public Prices(Coordination coordination) {
    prices = coordination.map("prices", Codec.string(), CENTS);
  }

  public Future<Long> offerForAMinute(String product, long cents) {
    return prices.put(product, cents, new PutOptions().setTtlMs(60_000));
  }

  /** Fails with VERSION_CONFLICT if another node changes the price in between. */
  public Future<Long> raise(String product, long cents) {
    return prices
        .getEntry(product)
        .compose(
            old ->
                old == null
                    ? prices.put(product, cents, new PutOptions().setIfVersion(0))
                    : prices.put(
                        product,
                        old.value() + cents,
                        new PutOptions().setIfVersion(old.version())));
  }

  /** Keeps a local copy of the prices whose product starts with a prefix. */
  public MapWatch<String, Long> mirror(String prefix, Map<String, Long> copy) {
    return prices
        .watch(prefix)
        .handler(
            change -> {
              if (change.isRemoved()) {
                copy.remove(change.key());
              } else {
                copy.put(change.key(), change.value());
              }
            });
  }
}
