/** Tests of forwards within one installation, of origins, and of the final nack. */
package io.restante.test.transfer;
