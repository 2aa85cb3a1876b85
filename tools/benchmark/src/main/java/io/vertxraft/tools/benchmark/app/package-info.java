/** Measures the cost of the application API. */
package io.vertxraft.tools.benchmark.app;
