/** The commands, replies, queries and events of the coordination protocol, and their encoding. */
package io.vertxraft.coordination.impl.codec;
