/** A service that accepts events over HTTP, and delivers them to a receiver. */
package io.vertxraft.examples.webhooks;
