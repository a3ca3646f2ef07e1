package io.restante.test.jms.portable;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;

/** Sends a message while its application starts. */
@Singleton
@Startup
public class Announcer {
  @Resource(lookup = "java:app/AppName")
  private String application;

  @Inject private JMSContext jms;

  @PostConstruct
  void start() {
    jms.createProducer().send(jms.createQueue(application + "-replies"), "started");
  }
}
