/**
 * The encrypted SQLite store of a client, with one class for each table. It makes no requests.
 * Applications use only {@link io.restante.client.session.store.StoreException}.
 *
 * <p>All transactions hold the same lock, so they run one after another. A crash leaves all changes
 * of a transaction or none.
 */
package io.restante.client.session.store;
