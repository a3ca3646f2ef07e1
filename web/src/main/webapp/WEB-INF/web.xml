<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <display-name>Restante</display-name>
  <!-- io.restante.web.json reads and writes JSON, so the server's own providers are disabled. No resource uses Bean
       Validation, whose providers would look at every call. The filter of OpenTelemetry would record paths. -->
  <context-param>
    <param-name>resteasy.disable.providers</param-name>
    <param-value>org.jboss.resteasy.plugins.providers.jsonb.JsonBindingProvider,org.jboss.resteasy.plugins.providers.jackson.ResteasyJackson2Provider,org.jboss.resteasy.plugins.validation.ValidatorContextResolver,org.jboss.resteasy.plugins.validation.ValidatorContextResolverCDI,io.smallrye.opentelemetry.implementation.rest.OpenTelemetryServerFilter</param-value>
  </context-param>
  <!-- The server would choose this by itself, with a warning at each start. -->
  <context-param>
    <param-name>resteasy.preferJacksonOverJsonB</param-name>
    <param-value>true</param-value>
  </context-param>
  <!-- No bean has the scope of a request or a session. This pattern matches no path, so Weld starts no such context. -->
  <context-param>
    <param-name>org.jboss.weld.context.mapping</param-name>
    <param-value>none</param-value>
  </context-param>
  <!-- If the server refuses a request before JAX-RS sees it, the response is a problem document, too. -->
  <error-page>
    <location>/problem</location>
  </error-page>
</web-app>
