/**
 * Engine layer. Runs concurrent requests in shared transactions. {@link
 * io.restante.pipeline.WritePipeline} does not depend on the kind of request.
 */
package io.restante.pipeline;
