-- Whether the Galera cluster has a second server, which receives each commit before it is confirmed. Unlike
-- wsrep_cluster_size, the list of addresses leaves out an arbitrator, which has no data.
SELECT COUNT(*) FROM information_schema.GLOBAL_STATUS
WHERE VARIABLE_NAME = 'wsrep_incoming_addresses' AND VARIABLE_VALUE REGEXP '[^, ].*,.*[^, ]'
LIMIT 1
