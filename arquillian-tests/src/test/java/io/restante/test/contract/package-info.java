/**
 * Suites that several implementations must pass. {@link io.restante.test.contract.CountersContract}
 * and {@link io.restante.test.contract.EncryptionContract} are for every kind of resource that
 * stores messages. {@link io.restante.test.contract.PruningContract} is for those whose messages
 * are acknowledged. {@link io.restante.testkit.MailboxOrderingContract} is for every way to use a
 * mailbox: REST and the session bean.
 */
package io.restante.test.contract;
