/** Reads of one caller in a member's own process, beside embedded databases. */
package io.vertxraft.tools.benchmark.reads;
