<?xml version="1.0" encoding="UTF-8"?>
<!-- Only static files. undertow-handlers.conf sets their headers. Browsers must not store them: all builds give their
     files the same time, so a browser would keep those of the build before an upgrade. -->
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0" metadata-complete="true">
  <display-name>Restante console</display-name>
  <welcome-file-list>
    <welcome-file>index.html</welcome-file>
  </welcome-file-list>
</web-app>
