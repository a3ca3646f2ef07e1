-- The names of the running nodes that are older than release 8, or NULL. No migration may run beside them.
-- In the first 30 seconds of the database, a running node may not have reported again, so any node of the last day
-- counts. An early schema lacks some columns of node. Their names then refer to the outer query.
SELECT (
  SELECT GROUP_CONCAT(name ORDER BY name SEPARATOR ', ') FROM node
  WHERE (version_instance = instance AND schema_version >= 57) IS NOT TRUE
    AND (health_instance = instance AND status = 'STOPPED') IS NOT TRUE
    AND seen_at BETWEEN UTC_TIMESTAMP(3) - INTERVAL IF(uptime < 30, 86400, 30) SECOND
      AND UTC_TIMESTAMP(3) + INTERVAL 1 DAY)
FROM (
  SELECT NULL AS version_instance, NULL AS schema_version, NULL AS health_instance, NULL AS status,
    VARIABLE_VALUE + 0 AS uptime
  FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'UPTIME') outer_query
