/**
 * Internal: locale-independent text formatting. Every other package may depend on this one.
 *
 * <p><b>{@code Text.format} replaces {@code String.formatted}</b>, which uses the default locale's
 * digits. forbiddenapis bans the latter, and Error Prone checks the patterns. {@code impl.text} is
 * the only helper package that {@code protocol}, {@code consensus} and {@code spi} may use.
 */
package io.vertxraft.impl.text;
