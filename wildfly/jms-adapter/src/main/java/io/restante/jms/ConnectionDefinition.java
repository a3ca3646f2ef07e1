package io.restante.jms;

import io.restante.jms.connection.ServerConnectionFactory;
import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.Set;
import javax.security.auth.Subject;

/**
 * The definition of a connection factory, with the properties {@code user}, {@code clientId} and
 * {@code localTransactions}. The factory never asks the server for a managed connection, because
 * its connections hold nothing.
 */
public class ConnectionDefinition implements ManagedConnectionFactory {

  private static final long serialVersionUID = 1L;

  private String user;
  private String clientId;
  private boolean localTransactions;
  private transient PrintWriter logWriter;

  /** WildFly needs a class of its own for each interface that a definition may name. */
  public static final class OfQueues extends ConnectionDefinition {
    private static final long serialVersionUID = 1L;
  }

  /** The same for {@code TopicConnectionFactory}. */
  public static final class OfTopics extends ConnectionDefinition {
    private static final long serialVersionUID = 1L;
  }

  public String getUser() {
    return user;
  }

  public void setUser(String user) {
    this.user = orNull(user);
  }

  public String getClientId() {
    return clientId;
  }

  public void setClientId(String clientId) {
    this.clientId = orNull(clientId);
  }

  public Boolean getLocalTransactions() {
    return localTransactions;
  }

  public void setLocalTransactions(Boolean wanted) {
    localTransactions = Boolean.TRUE.equals(wanted);
  }

  public String getPassword() {
    return null;
  }

  /** Restante trusts applications on the server. */
  public void setPassword(String ignored) {}

  @Override
  public Object createConnectionFactory() {
    return new ServerConnectionFactory(user, clientId, localTransactions);
  }

  @Override
  public Object createConnectionFactory(ConnectionManager manager) {
    return createConnectionFactory();
  }

  @Override
  public ManagedConnection createManagedConnection(Subject subject, ConnectionRequestInfo request)
      throws ResourceException {
    throw new NotSupportedException("The connections of Restante need no pool.");
  }

  @Override
  @SuppressWarnings("rawtypes") // As in the interface.
  public ManagedConnection matchManagedConnections(
      Set candidates, Subject subject, ConnectionRequestInfo request) {
    return null;
  }

  @Override
  public PrintWriter getLogWriter() {
    return logWriter;
  }

  @Override
  public void setLogWriter(PrintWriter logWriter) {
    this.logWriter = logWriter;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ConnectionDefinition that
        && Objects.equals(user, that.user)
        && Objects.equals(clientId, that.clientId)
        && localTransactions == that.localTransactions;
  }

  @Override
  public int hashCode() {
    return Objects.hash(user, clientId, localTransactions);
  }

  private static String orNull(String value) {
    return value == null || value.isBlank() ? null : value.strip();
  }
}
