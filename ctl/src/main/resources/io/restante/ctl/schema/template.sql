-- Brings Restante's schema from migration {from} to migration {last}, on one MariaDB server or on Galera.
--
--   mariadb DATABASE < THIS_FILE
--
-- It needs SELECT, INSERT, DELETE, CREATE and ALTER on the database, and on Galera also LOCK TABLES.
-- It skips the migrations that the database has, and stops at the first error. You can run it again.
-- Nodes of release 8 or later may run beside it. On Galera, connect to the server that they use.

SET NAMES utf8mb4;
SET SESSION sql_mode = 'STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION';
SET SESSION autocommit = 1, group_concat_max_len = 1048576;
SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
-- While a statement waits for a dump or a long transaction, all requests for its table wait behind it.
SET SESSION lock_wait_timeout = 60, innodb_lock_wait_timeout = 5;

-- Fails if no database is selected. For an error in the large statement below, the client would print all of it.
SHOW TABLES WHERE FALSE;

SET @restante_lock = CONCAT('restante migration ', MD5(DATABASE()));
SET @restante_galera = EXISTS (
  SELECT 1 FROM information_schema.GLOBAL_VARIABLES WHERE VARIABLE_NAME = 'WSREP_ON' AND VARIABLE_VALUE = 'ON');
SET @restante_checksums = '{checksums}';
SET @restante_complete = FALSE, @restante_error = NULL, @restante_deadlocks = 0;

DELIMITER $$
BEGIN NOT ATOMIC
-- The end of the script releases the locks, and then reports the error.
DECLARE EXIT HANDLER FOR SQLEXCEPTION GET DIAGNOSTICS CONDITION 1 @restante_error = MESSAGE_TEXT;

IF GET_LOCK(@restante_lock, 60) IS NOT TRUE THEN
  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'A node or another script is changing the schema. Run this script later.';
END IF;

IF NOT EXISTS (
  SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 'flyway_schema_history')
THEN
  IF EXISTS (SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()) THEN
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
      'The database has tables, but no flyway_schema_history. Restore that table, or use an empty database.';
  ELSEIF {from} > 0 THEN
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'The database is empty. Use restantectl schema without --from.';
  END IF;
  CREATE TABLE flyway_schema_history (
    installed_rank INT           NOT NULL,
    version        VARCHAR(50),
    description    VARCHAR(200)  NOT NULL,
    type           VARCHAR(20)   NOT NULL,
    script         VARCHAR(1000) NOT NULL,
    checksum       INT,
    installed_by   VARCHAR(100)  NOT NULL,
    installed_on   TIMESTAMP     NOT NULL DEFAULT CURRENT_TIMESTAMP,
    execution_time INT           NOT NULL,
    success        BOOLEAN       NOT NULL,
    PRIMARY KEY (installed_rank),
    KEY flyway_schema_history_s_idx (success)
  ) ENGINE = InnoDB;
END IF;

SELECT COUNT(*), GROUP_CONCAT(checksum ORDER BY version) INTO @restante_version, @restante_recorded
FROM flyway_schema_history WHERE success AND version <= '{last}' AND script REGEXP '^V[0-9]{3}__';
SET @restante_before = @restante_version;

IF EXISTS (SELECT 1 FROM flyway_schema_history WHERE script = 'V002__create_audit_record.sql') THEN
  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'The database has format 1. Only a node can upgrade it. See UPGRADING.md.';
ELSEIF BINARY @restante_recorded <> BINARY SUBSTRING_INDEX(@restante_checksums, ',', @restante_version)
  OR @restante_version = 0 AND EXISTS (SELECT 1 FROM flyway_schema_history WHERE script <> 'V001__create_access.sql')
THEN
  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =
    'flyway_schema_history has the migrations of another program or build. Check the name of the database.';
ELSEIF @restante_version < {from} THEN
  SET @restante_error = CONCAT('The database lacks earlier migrations. Use restantectl schema --from ', @restante_version);
  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = @restante_error;
END IF;

-- Migration 008 has created the table of the nodes.
IF @restante_version BETWEEN 8 AND {last} - 1 THEN
  SET @restante_older = (
{olderNodes});
  IF @restante_older IS NOT NULL THEN
    SET @restante_error = CONCAT('These nodes are older than release 8, and still run: ', LEFT(@restante_older, 300),
      '. Nothing was changed. Stop them, and run this script 30 seconds after their last heartbeat.');
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = @restante_error;
  END IF;
END IF;

-- A migration that a node could not complete runs again.
DELETE FROM flyway_schema_history WHERE NOT success AND version <= '{last}' AND script REGEXP '^V[0-9]{3}__';

-- After a deadlock with a node, the current migration runs again. The end of this block closes the cursor.
REPEAT BEGIN
-- On Galera, ALTER TABLE aborts open transactions, and their clients do not always notice it. So each ALTER TABLE
-- first waits for a lock on all tables. After a deadlock (error 1213), it tries again until the deadline.
-- Without Galera, this cursor has no row.
DECLARE galera_pause CURSOR FOR
  SELECT CONCAT('LOCK TABLES ', GROUP_CONCAT('`', REPLACE(TABLE_NAME, '`', '``'), '` WRITE')) AS lock_tables,
    SYSDATE() + INTERVAL 1 MINUTE AS deadline
  FROM information_schema.TABLES
  WHERE @restante_galera AND TABLE_SCHEMA = DATABASE() AND TABLE_TYPE = 'BASE TABLE'
    AND TABLE_NAME NOT IN ('flyway_schema_history', 'restante_decision')
  HAVING COUNT(*) > 0;
DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN
  GET DIAGNOSTICS CONDITION 1 @restante_code = MYSQL_ERRNO, @restante_cause = MESSAGE_TEXT;
  ROLLBACK;
  EXECUTE IMMEDIATE 'UNLOCK TABLES';
  IF @restante_code = 1213 AND @restante_deadlocks < 5 THEN
    SET @restante_deadlocks = @restante_deadlocks + 1;
  ELSE
    SET @restante_error = CONCAT('Migration ', LPAD(@restante_version + 1, 3, '0'), ' has failed: ',
      LEFT(@restante_cause, 400), '. Remove the cause, and run this script again.');
  END IF;
END;

{migrations}
SET @restante_complete = TRUE;
END; UNTIL @restante_complete OR @restante_error IS NOT NULL END REPEAT;
END$$

UNLOCK TABLES$$
DO RELEASE_LOCK(@restante_lock)$$
IF @restante_complete THEN
  SELECT CONCAT('The schema has all migrations up to {last}. This run has applied ',
    @restante_version - @restante_before, '.') AS result;
ELSE
  SET @restante_error = COALESCE(@restante_error, 'The script has not completed. Run it again.');
  SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = @restante_error;
END IF$$
DELIMITER ;
