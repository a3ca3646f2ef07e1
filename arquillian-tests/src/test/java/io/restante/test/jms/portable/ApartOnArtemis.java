package io.restante.test.jms.portable;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Defines a factory of Artemis that takes no part in transactions. */
@JMSConnectionFactoryDefinition(
    name = "java:app/jms/apart",
    transactional = false,
    properties = "connectors=in-vm")
@WebListener
public class ApartOnArtemis implements ServletContextListener {}
