/**
 * Internal: the bookkeeping that a transactional state does for its service, in rows of its own.
 */
package io.vertxraft.app.impl.service;
