-- The statement that makes the database flush each commit, or NULL if it does. With a binary log, the recovery of
-- InnoDB rolls back each commit that this log lacks. The limit overrides sql_select_limit.
SELECT CONCAT('SET ', NULLIF(CONCAT_WS(', ',
  IF(@@global.innodb_flush_log_at_trx_commit IN (1, 3), NULL, 'GLOBAL innodb_flush_log_at_trx_commit = 1'),
  IF(@@global.log_bin AND @@global.sync_binlog <> 1, 'GLOBAL sync_binlog = 1', NULL)), ''))
LIMIT 1
