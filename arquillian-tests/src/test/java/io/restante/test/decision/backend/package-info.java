/** The MDBs of a backend, which store the reports of outcomes and of devices as rows. */
package io.restante.test.decision.backend;
