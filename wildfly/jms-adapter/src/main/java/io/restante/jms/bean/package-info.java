/** Message-driven beans. Begin to read at {@code Receiver}. */
package io.restante.jms.bean;
