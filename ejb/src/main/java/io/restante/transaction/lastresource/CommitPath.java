package io.restante.transaction.lastresource;

/** How the transaction of an application commits its messages. */
public enum CommitPath {
  /** The commit of the application's own datasource decides. */
  OWN_DATASOURCE,
  /** The messages are written in the transaction, on {@code RestanteDS}. */
  RESTANTE_DS,
  /** A commit on {@code RestanteDS} decides, so that it locks no topic and no group. */
  RESTANTE_DS_PREPARED,
  /** The messages are written on {@code RestanteDS}, whose commit decides for the XA resources. */
  TWO_PHASES
}
