/**
 * Works with the clients, events and configurations of earlier releases. Internal.
 *
 * <p>Only {@code compat} packages compare a format version with a number, or examine the text of
 * one of our messages. A field that an earlier release merely omits gets its default in its
 * decoder.
 */
package io.vertxraft.impl.compat;
