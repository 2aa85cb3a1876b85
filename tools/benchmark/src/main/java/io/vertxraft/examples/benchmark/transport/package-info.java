/** Measurements of the transports alone. */
package io.vertxraft.examples.benchmark.transport;
