-- Whether the server writes its redo log past the page cache, and has the race that can damage a crash recovery. The
-- race came with the variable innodb_log_write_ahead_size. In /dev/shm, MariaDB maps its log and does not write it.
SELECT COUNT(*) = 2 AND @@global.datadir NOT LIKE '/dev/shm/%' FROM information_schema.GLOBAL_VARIABLES
WHERE VARIABLE_NAME = 'INNODB_LOG_WRITE_AHEAD_SIZE'
  OR (VARIABLE_NAME = 'INNODB_LOG_FILE_BUFFERING' AND VARIABLE_VALUE = 'OFF')
LIMIT 1
