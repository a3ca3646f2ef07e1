import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/** Has its own Micrometer. With the registry of the subsystem, the injection would be ambiguous. */
@Path("/meters")
@ApplicationScoped
public class Visits {

  @Inject private MeterRegistry registry;

  @Produces
  @Singleton
  static MeterRegistry ownRegistry() {
    return new SimpleMeterRegistry();
  }

  @GET
  public String names() {
    registry.counter("visits").increment();
    return registry.getMeters().stream().map(meter -> meter.getId().getName()).toList().toString();
  }
}
