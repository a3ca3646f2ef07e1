/** Collections, their records, and the session bean for records. */
package io.restante.test.record;
