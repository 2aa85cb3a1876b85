/**
 * Child processes, free ports, TCP proxies and load for the examples, benchmarks and process tests.
 * Most calls block, so none belongs on an event loop.
 */
package io.vertxraft.tools.harness;
