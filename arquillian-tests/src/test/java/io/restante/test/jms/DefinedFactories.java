package io.restante.test.jms;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Defines a factory for each of the earlier interfaces. */
@JMSConnectionFactoryDefinition(
    name = "java:app/jms/queues",
    resourceAdapter = "restante",
    interfaceName = "jakarta.jms.QueueConnectionFactory",
    properties = "localTransactions=true")
@JMSConnectionFactoryDefinition(
    name = "java:app/jms/topics",
    resourceAdapter = "restante",
    interfaceName = "jakarta.jms.TopicConnectionFactory",
    clientId = "defined")
@WebListener
public class DefinedFactories implements ServletContextListener {}
