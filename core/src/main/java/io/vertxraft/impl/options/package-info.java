/**
 * Parses and normalizes options from JSON, YAML, properties and the environment. Internal;
 * applications use it through the option classes.
 *
 * <p><b>Each numeric option is described at its field</b> by {@code @NumericOption}. Validation,
 * the key-value server's flags and the test of the options reference all read it, so ranges cannot
 * drift apart.
 */
package io.vertxraft.impl.options;
