/** Routes for devices. Uses the requests and views of mailboxes. */
package io.restante.web.device;
