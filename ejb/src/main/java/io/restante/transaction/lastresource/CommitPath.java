package io.restante.transaction.lastresource;

/** How the transaction of an application commits its messages. */
public enum CommitPath {
  /** The commit of the application's own datasource decides. */
  OWN_DATASOURCE,
  /** The messages are written in the transaction, on {@code RestanteDS}. */
  RESTANTE_DS,
  /** A commit on {@code RestanteDS} decides, so that it locks no topic and no group. */
  RESTANTE_DS_PREPARED,
  /** {@code RestanteDS} joins XA resources. A crash can separate rows and messages. */
  TWO_PHASES
}
