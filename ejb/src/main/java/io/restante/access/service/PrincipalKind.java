package io.restante.access.service;

/** The kind of a principal, for administrators to see. It does not limit the grants. */
public enum PrincipalKind {
  DEVICE,
  APPLICATION,
  OPERATOR
}
