/** Internal: typed calls and event streams on top of a client. */
package io.vertxraft.app.impl.client;
