package io.restante.web.device;

import io.restante.engine.resource.ResourceQuery;
import io.restante.mailbox.administration.DeviceList;
import io.restante.mailbox.administration.ListedDevice;
import io.restante.mailbox.administration.ScannedPage;
import io.restante.web.call.Call;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the devices of a domain. */
@Path("/v1/domains/{domain}/devices")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Devices")
public class DeviceListResource {
  @Inject private DeviceList devices;

  /** A page without a total, because a count would read all devices. */
  public record DevicePage(List<ListedDevice> devices, boolean hasMore, String nextCursor) {}

  @GET
  @Operation(
      operationId = "listDevices",
      summary = "List the devices whose mailboxes the caller may manage",
      description =
          "With `seenBefore`, a request examines up to 10,000 devices, so a page with `hasMore` can"
              + " be empty.")
  public DevicePage list(
      @BeanParam Call call,
      @Parameter(description = "Only devices that were last seen, or enrolled, before this time")
          @QueryParam("seenBefore")
          String seenBefore,
      @Parameter(description = "Only names with this prefix")
          @QueryParam("prefix")
          @DefaultValue("")
          String prefix,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor) {
    int size = (int) QueryNumbers.parse("limit", limit, 50, 1, 100);
    ResourceQuery query =
        new ResourceQuery(call.domain(), prefix, null, ResourceQuery.BY_NAME, size, cursor);
    Instant before = seenBefore == null ? null : QueryValues.time("seenBefore", seenBefore);
    ScannedPage<ListedDevice> page = devices.page(call.caller(), query, before);
    return new DevicePage(page.items(), page.nextCursor() != null, page.nextCursor());
  }
}
