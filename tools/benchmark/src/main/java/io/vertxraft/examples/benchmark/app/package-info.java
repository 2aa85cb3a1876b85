/** Measures the cost of the application API. */
package io.vertxraft.examples.benchmark.app;
