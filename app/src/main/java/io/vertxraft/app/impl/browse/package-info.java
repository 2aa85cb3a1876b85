/** Internal: shows rows to an operator, and checks the JSON of corrections and calls. */
package io.vertxraft.app.impl.browse;
