/** Shows the coordination state in the web console. Needs {@code vertx-raft-console}. */
package io.vertxraft.coordination.console;
