package io.restante.example.dispatch;

import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.Consumer;

/** Dispatches, changes and cancels jobs. The row and its envelope are one commit. */
@Stateless
@Path("jobs/{id: \\d{1,9}}")
public class Jobs {
  @PersistenceContext private EntityManager entities;

  @Inject
  @JMSConnectionFactory("java:/restante/ConnectionFactory")
  private JMSContext jms;

  @POST
  public Response dispatch(
      @PathParam("id") long id,
      @FormParam("driver") String driver,
      @FormParam("address") String address) {
    if (driver == null || !driver.matches("driver-\\w{1,50}") || !isAddress(address)) {
      return refuse(400, "Give a driver such as driver-17, and an address of 1 to 255 characters.");
    }
    if (entities.find(Job.class, id) != null) {
      return refuse(409, "The job exists already.");
    }
    Job job = new Job(id, driver, address);
    entities.persist(job);
    return send(job);
  }

  @PUT
  public Response change(@PathParam("id") long id, @FormParam("address") String address) {
    return isAddress(address)
        ? revise(id, job -> job.change(address))
        : refuse(400, "Give an address of 1 to 255 characters.");
  }

  @DELETE
  public Response cancel(@PathParam("id") long id) {
    return revise(id, Job::cancel);
  }

  @GET
  public Response show(@PathParam("id") long id) {
    Job job = entities.find(Job.class, id);
    return job == null
        ? refuse(404, "There is no such job.")
        : Response.ok(job.toJson(), MediaType.APPLICATION_JSON).build();
  }

  private Response revise(long id, Consumer<Job> change) {
    // The lock gives concurrent changes, and so their envelopes, one order.
    Job job = entities.find(Job.class, id, LockModeType.PESSIMISTIC_WRITE);
    if (job == null) {
      return refuse(404, "There is no such job.");
    }
    if (job.isCancelled()) {
      return refuse(409, "The job is cancelled.");
    }
    change.accept(job);
    return send(job);
  }

  private Response send(Job job) {
    jms.createProducer()
        .setProperty("_AMQ_DUPL_ID", job.envelopeId())
        .setProperty("restanteReplaceKey", job.key())
        .setProperty("restanteReportTo", "outcomes")
        .send(jms.createQueue("/mailboxes/" + job.driver()), job.toJson());
    return Response.noContent().build();
  }

  private static boolean isAddress(String text) {
    return text != null && !text.isBlank() && text.length() <= 255;
  }

  private static Response refuse(int status, String reason) {
    return Response.status(status).entity(reason + "\n").type(MediaType.TEXT_PLAIN).build();
  }
}
