/**
 * Runs concurrent requests in shared transactions. {@link
 * io.restante.engine.pipeline.WritePipeline} does not depend on the kind of request.
 */
package io.restante.engine.pipeline;
