/** The program {@code raft-witness}. */
package io.vertxraft.server.impl.witness;
