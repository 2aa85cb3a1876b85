/** Reports as JSON, Markdown and HTML with charts. */
package io.vertxraft.tools.benchmark.report;
