/**
 * The protocol between the members of a group: immutable messages, log entries and configurations.
 * Applications need it only for a custom storage or transport.
 *
 * <p>This package uses no Vert.x, clock or I/O. Any other package may depend on it; it depends only
 * on the JDK and a text formatting helper.
 */
package io.vertxraft.protocol;
