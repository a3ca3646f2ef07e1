/*M!999999\- enable the sandbox mode */ 
-- MariaDB dump 10.19-11.4.5-MariaDB, for linux-systemd (x86_64)
--
-- Host: 127.0.0.1    Database: restante
-- ------------------------------------------------------
-- Server version	11.4.5-MariaDB

/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!40101 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*M!100616 SET @OLD_NOTE_VERBOSITY=@@NOTE_VERBOSITY, NOTE_VERBOSITY=0 */;

--
-- Table structure for table `restante_application`
--

DROP TABLE IF EXISTS `restante_application`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_application` (
  `name` varchar(300) NOT NULL,
  `token_hash` varchar(64) DEFAULT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_application`
--

LOCK TABLES `restante_application` WRITE;
/*!40000 ALTER TABLE `restante_application` DISABLE KEYS */;
INSERT INTO `restante_application` VALUES
('io.restante.test.client.outbox','d8a3d7480281a01119f9f779f33f3390e2e69d374f7659346379ecd79494c05a');
/*!40000 ALTER TABLE `restante_application` ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table `restante_identity`
--

DROP TABLE IF EXISTS `restante_identity`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_identity` (
  `id` int(11) NOT NULL CHECK (`id` = 1),
  `uuid` varchar(36) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_identity`
--

LOCK TABLES `restante_identity` WRITE;
/*!40000 ALTER TABLE `restante_identity` DISABLE KEYS */;
INSERT INTO `restante_identity` VALUES
(1,'9a5ddcc6-77c4-4b5b-8ffe-93755214fe81');
/*!40000 ALTER TABLE `restante_identity` ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table `restante_once`
--

DROP TABLE IF EXISTS `restante_once`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_once` (
  `scope` varchar(300) NOT NULL,
  `id` varchar(300) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  PRIMARY KEY (`scope`,`id`),
  KEY `restante_once_age` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_once`
--

LOCK TABLES `restante_once` WRITE;
/*!40000 ALTER TABLE `restante_once` DISABLE KEYS */;
INSERT INTO `restante_once` VALUES
('ship','order-17',1799577638336);
/*!40000 ALTER TABLE `restante_once` ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table `restante_outbox`
--

DROP TABLE IF EXISTS `restante_outbox`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_outbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `target` varchar(300) NOT NULL,
  `item_id` varchar(128) NOT NULL,
  `state` varchar(8) NOT NULL DEFAULT 'PENDING' CHECK (`state` in ('PENDING','SENT','REJECTED')),
  `code` varchar(128) DEFAULT NULL,
  `attempts` int(11) NOT NULL DEFAULT 0,
  `next_attempt` bigint(20) NOT NULL DEFAULT 0,
  `acknowledge_to` varchar(300) DEFAULT NULL,
  `acknowledger` varchar(300) DEFAULT NULL,
  `early_acks` int(11) NOT NULL DEFAULT 0,
  `bytes` int(11) NOT NULL,
  `item` mediumtext NOT NULL,
  PRIMARY KEY (`id`),
  KEY `restante_outbox_order` (`state`,`target`,`id`),
  KEY `restante_outbox_ack` (`acknowledge_to`,`item_id`)
) ENGINE=InnoDB AUTO_INCREMENT=8 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_outbox`
--

LOCK TABLES `restante_outbox` WRITE;
/*!40000 ALTER TABLE `restante_outbox` DISABLE KEYS */;
INSERT INTO `restante_outbox` VALUES
(1,'fixture-domain/queues/plain','rejected','REJECTED','NOT_FOUND',1,0,NULL,NULL,0,91,'{\"messageId\":\"rejected\",\"payload\":{\"text\":\"ü📦 \'a\' \\\\ \\n\"},\"headers\":{},\"queue\":\"plain\"}'),
(2,'fixture-domain/mailboxes/bob','sent','SENT',NULL,0,0,'fixture-domain/mailboxes/own','6ecf1f4b5a32491f08fec98457f7a012',0,92,'{\"messageId\":\"sent\",\"body\":\"AQ==\",\"protocolVersion\":1,\"acknowledgeTo\":\"own\",\"mailbox\":\"bob\"}'),
(3,'fixture-domain/queues/ordered','first','PENDING','UNAUTHENTICATED',1,1799577638558,NULL,NULL,0,191,'{\"messageId\":\"first\",\"payload\":{\"text\":\"ü📦 \'a\' \\\\ \\n\"},\"headers\":{\"region\":\"eu\"},\"orderingKey\":\"k\",\"notBefore\":\"2020-01-01T00:00:00Z\",\"expiresAt\":\"2999-01-01T00:00:00Z\",\"queue\":\"ordered\"}'),
(4,'fixture-domain/queues/ordered','second','PENDING',NULL,0,0,NULL,NULL,0,109,'{\"messageId\":\"second\",\"payload\":{\"text\":\"ü📦 \'a\' \\\\ \\n\"},\"headers\":{},\"orderingKey\":\"k\",\"queue\":\"ordered\"}'),
(5,'fixture-domain/topics/events','event','PENDING','UNAUTHENTICATED',1,1799577638558,NULL,NULL,0,256,'{\"eventId\":\"event\",\"type\":\"placed\",\"key\":\"k\",\"payload\":{\"text\":\"ü📦 \'a\' \\\\ \\n\"},\"headers\":{\"region\":\"eu\"},\"schemaVersion\":2,\"occurredAt\":\"2020-01-01T00:00:00Z\",\"correlationId\":\"correlation\",\"causationId\":\"cause\",\"expectedKeyPosition\":0,\"topic\":\"events\"}'),
(6,'fixture-domain/mailboxes/bob','pending','PENDING','UNAUTHENTICATED',1,1799577638551,NULL,NULL,0,117,'{\"messageId\":\"pending\",\"body\":\"AP8=\",\"protocolVersion\":1,\"contentType\":\"image/png\",\"ttlSeconds\":3600,\"mailbox\":\"bob\"}'),
(7,'fixture-domain/mailboxes/carol','job','PENDING','UNAUTHENTICATED',1,1799577638555,NULL,NULL,0,111,'{\"messageId\":\"job\",\"body\":\"Ag==\",\"protocolVersion\":1,\"reportTo\":\"reports\",\"replaceKey\":\"key\",\"mailbox\":\"carol\"}');
/*!40000 ALTER TABLE `restante_outbox` ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table `restante_schema`
--

DROP TABLE IF EXISTS `restante_schema`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_schema` (
  `version` int(11) NOT NULL,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_schema`
--

LOCK TABLES `restante_schema` WRITE;
/*!40000 ALTER TABLE `restante_schema` DISABLE KEYS */;
INSERT INTO `restante_schema` VALUES
(1);
/*!40000 ALTER TABLE `restante_schema` ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table `restante_schema_addition`
--

DROP TABLE IF EXISTS `restante_schema_addition`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_schema_addition` (
  `version` int(11) NOT NULL,
  PRIMARY KEY (`version`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_schema_addition`
--

LOCK TABLES `restante_schema_addition` WRITE;
/*!40000 ALTER TABLE `restante_schema_addition` DISABLE KEYS */;
INSERT INTO `restante_schema_addition` VALUES
(2);
/*!40000 ALTER TABLE `restante_schema_addition` ENABLE KEYS */;
UNLOCK TABLES;

--
-- Table structure for table `restante_sender`
--

DROP TABLE IF EXISTS `restante_sender`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!40101 SET character_set_client = utf8mb4 */;
CREATE TABLE `restante_sender` (
  `id` int(11) NOT NULL CHECK (`id` = 1),
  `holder` varchar(36) DEFAULT NULL,
  `fence` bigint(20) NOT NULL DEFAULT 0,
  `lease_until` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
/*!40101 SET character_set_client = @saved_cs_client */;

--
-- Dumping data for table `restante_sender`
--

LOCK TABLES `restante_sender` WRITE;
/*!40000 ALTER TABLE `restante_sender` DISABLE KEYS */;
INSERT INTO `restante_sender` VALUES
(1,'cd4ab34b-feda-478b-84c6-c8d8b3badb67',1,1799577638551);
/*!40000 ALTER TABLE `restante_sender` ENABLE KEYS */;
UNLOCK TABLES;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*M!100616 SET NOTE_VERBOSITY=@OLD_NOTE_VERBOSITY */;

-- Dump completed on 2027-01-10 10:40:38
