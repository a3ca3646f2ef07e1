<?xml version="1.0" encoding="UTF-8"?>
<jboss-web>
  <!-- The request threads of 35-threads.cli. A server with earlier scripts has only its own. -->
  <executor-name>${io.restante.threads:default}</executor-name>
</jboss-web>
