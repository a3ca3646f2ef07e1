package io.restante.test.jms.portable;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Defines a factory of Restante that takes no part in transactions. */
@JMSConnectionFactoryDefinition(
    name = "java:app/jms/apart",
    resourceAdapter = "restante",
    transactional = false)
@WebListener
public class ApartOnRestante implements ServletContextListener {}
