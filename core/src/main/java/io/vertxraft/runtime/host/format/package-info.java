/** Reads what hosts of earlier releases have stored. */
package io.vertxraft.runtime.host.format;
