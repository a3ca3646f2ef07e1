/** Tests of mailboxes over REST: submit, pull, finalize, expiry and quotas. */
package io.restante.test.mailbox;
