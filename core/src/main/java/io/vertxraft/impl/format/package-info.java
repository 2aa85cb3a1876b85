/**
 * Reads the commands and events that earlier releases have stored. Internal.
 *
 * <p>Only {@code format} packages compare a format version with a number, or examine the text of
 * one of our messages. A field that an earlier release merely omits gets its default in its
 * decoder.
 */
package io.vertxraft.impl.format;
