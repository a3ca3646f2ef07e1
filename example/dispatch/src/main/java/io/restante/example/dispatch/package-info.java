/** A backend that dispatches jobs to the devices of drivers. It uses only Jakarta EE. */
package io.restante.example.dispatch;
