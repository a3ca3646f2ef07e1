package io.restante.web.observation;

import io.restante.web.error.Problem;
import io.undertow.util.StatusCodes;
import jakarta.annotation.Priority;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;

/** Notes the code of each problem document, also of one that was stored for an idempotency key. */
@Provider
@PreMatching
@Priority(-1)
public class RefusalFilter implements ContainerRequestFilter, ContainerResponseFilter {
  private static final String OBSERVATION = Observation.class.getName();
  private static final MediaType PROBLEM = MediaType.valueOf(Problem.MEDIA_TYPE);

  /** Keeps the observation, because another thread may write the response. */
  @Override
  public void filter(ContainerRequestContext request) {
    request.setProperty(OBSERVATION, Observation.current());
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() >= StatusCodes.BAD_REQUEST
        && request.getProperty(OBSERVATION) instanceof Observation observation) {
      observation.answered(
          PROBLEM.isCompatible(response.getMediaType())
                  && response.getEntity() instanceof byte[] document
              ? Problem.codeIn(document).orElse(null)
              : null);
    }
  }
}
