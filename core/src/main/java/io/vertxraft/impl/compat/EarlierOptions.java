package io.vertxraft.impl.compat;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.release.Since;
import java.util.function.IntPredicate;

/** How earlier releases read options. A configuration that they started with must still start. */
@Since("0.0.2")
public final class EarlierOptions {
  private EarlierOptions() {}

  /** Returns whether they ignored a value for its type. They may have misread the others. */
  public static boolean ignored(Object value, Class<?> type, boolean isNested) {
    return !(((type == int.class || type == long.class) && value instanceof Number)
        || (isNested && value instanceof JsonObject)
        || (type == String.class && value instanceof String));
  }

  /** Returns whether they accepted a number that overflows an int: they used its low 32 bits. */
  public static boolean accepted(Object value, long number, IntPredicate isValid) {
    return value instanceof Number && isValid.test((int) number);
  }
}
