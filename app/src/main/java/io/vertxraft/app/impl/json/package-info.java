/** Internal: canonical JSON for states, writes and replies. */
package io.vertxraft.app.impl.json;
