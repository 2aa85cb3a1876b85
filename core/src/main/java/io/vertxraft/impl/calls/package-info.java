/** What a client tells the modules that encode its calls. Not API. */
package io.vertxraft.impl.calls;
