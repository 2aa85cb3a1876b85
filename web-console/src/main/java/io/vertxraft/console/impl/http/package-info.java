/**
 * The console over HTTP: routes, the event stream, and the page.
 *
 * <p><b>The page uses plain ES modules and SVG</b>, so it needs no build step or library updates,
 * and charts work with style sheets and screen readers. Charts draw at most one point per two
 * pixels. Live, past and imported data share one code path. The page needs a browser from 2023 or
 * later; {@code api/v1/text} works everywhere.
 *
 * <p><b>The runbook is built into the page</b>, because operators' networks often have no internet
 * access.
 */
package io.vertxraft.console.impl.http;
