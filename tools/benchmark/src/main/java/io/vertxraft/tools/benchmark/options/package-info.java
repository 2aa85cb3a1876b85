/** What the commands share about their options. */
package io.vertxraft.tools.benchmark.options;
