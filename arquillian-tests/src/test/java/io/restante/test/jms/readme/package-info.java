/** The bean that README shows. The module {@code example} has its long form, which tests deploy. */
package io.restante.test.jms.readme;
