<?xml version="1.0" encoding="UTF-8"?>
<!-- This jar has no beans. The file switches CDI on for a WAR, so that the checks of its deployment run. -->
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0" bean-discovery-mode="annotated"/>
