package io.restante.identifier;

/** The address of a resource, as grants and audit records name it. */
public interface Address {
  /** Returns the name of the domain. */
  String domain();

  /** Returns the path of the resource in its domain, such as {@code queues/orders}. */
  String resource();
}
