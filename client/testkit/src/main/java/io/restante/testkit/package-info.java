/**
 * The order that encrypted sessions need, for tests. {@link
 * io.restante.testkit.MailboxOrderingContract} checks that a transport keeps this order. {@link
 * io.restante.testkit.SplitSearch} shows what happens without it. {@link
 * io.restante.testkit.ModelProtocol} runs the same model in a real client.
 */
package io.restante.testkit;
