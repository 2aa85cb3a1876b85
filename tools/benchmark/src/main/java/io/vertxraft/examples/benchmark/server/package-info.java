/** Measurements of the key-value server, with members that are processes of their own. */
package io.vertxraft.examples.benchmark.server;
