package io.vertxraft.impl.options;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes an {@code int} or {@code long} field of an options class. The field's name is the
 * option's name and includes its unit, and the field's initial value is the default.
 *
 * @see OptionTable
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface NumericOption {
  /** Returns the smallest allowed value. */
  long min() default 0;

  /** Returns the largest allowed value. */
  long max() default Long.MAX_VALUE;

  /** Returns whether 0, which disables the feature, is allowed although it is below the minimum. */
  boolean orZero() default false;

  /** Returns the name of an option that is a further lower bound. */
  String atLeast() default "";

  /** Returns the name of an option half of which is a further upper bound. */
  String atMostHalfOf() default "";

  /** Returns another name for the option in JSON, files and variables. It is never written. */
  String alias() default "";

  /**
   * Returns the help text of an option that has a command-line flag. The option's description in
   * the reference must begin with it.
   */
  String help() default "";
}
