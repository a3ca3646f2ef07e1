-- The schema that the migrations create in an empty database. This file is never executed.
-- SchemaSnapshotIT compares it with the migrated schema, and explains how to renew it.

CREATE TABLE `access_grant` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `principal` bigint(20) NOT NULL,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `capability` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `resource` varchar(160) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `access_grant_once` (`principal`,`domain`,`capability`,`resource`),
  KEY `access_grant_capability` (`capability`,`domain`),
  KEY `access_grant_resource` (`domain`,`resource`),
  CONSTRAINT `access_grant_principal` FOREIGN KEY (`principal`) REFERENCES `principal` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `access_token` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `token_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `principal` bigint(20) NOT NULL,
  `token_hash` binary(32) NOT NULL,
  `label` varchar(128) DEFAULT NULL,
  `created_at` datetime(3) NOT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `revoked_at` datetime(3) DEFAULT NULL,
  `last_used_on` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `access_token_token_id` (`token_id`),
  UNIQUE KEY `access_token_hash` (`token_hash`),
  KEY `access_token_principal` (`principal`),
  CONSTRAINT `access_token_principal` FOREIGN KEY (`principal`) REFERENCES `principal` (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `admitted_build` (
  `last_migration` int(11) NOT NULL,
  `version` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `heartbeats` bigint(20) DEFAULT NULL,
  `silent_since` datetime(3) DEFAULT NULL,
  `checked_at` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`last_migration`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `amqp_client` (
  `client_hash` binary(32) NOT NULL,
  `node_instance` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `connection_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (`client_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `announcement` (
  `announcer` bigint(20) NOT NULL,
  `slot` int(11) NOT NULL,
  `number` bigint(20) NOT NULL,
  `resources` mediumtext CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (`announcer`,`slot`),
  KEY `announcement_number` (`announcer`,`number`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `audit_record` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `at` datetime(3) NOT NULL,
  `principal` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `action` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `resource` varchar(256) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `outcome` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `request_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `detail` varchar(512) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `changes` mediumtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `audit_record_at` (`at`),
  KEY `audit_record_principal` (`principal`),
  KEY `audit_record_action` (`action`),
  KEY `audit_record_domain` (`domain`),
  KEY `audit_record_resource` (`resource`),
  KEY `audit_record_outcome` (`outcome`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `change_counter` (
  `id` tinyint(4) NOT NULL,
  `number` bigint(20) NOT NULL,
  `stamp` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `change_log` (
  `slot` int(11) NOT NULL,
  `number` bigint(20) NOT NULL,
  `stamp` bigint(20) NOT NULL,
  `kind` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `changed_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (`slot`),
  KEY `change_log_number` (`number`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `collection` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `max_records` bigint(20) NOT NULL,
  `max_bytes` bigint(20) NOT NULL,
  `max_record_bytes` int(11) NOT NULL,
  `ttl_seconds` bigint(20) DEFAULT NULL,
  `record_count` bigint(20) NOT NULL DEFAULT 0,
  `record_bytes` bigint(20) NOT NULL DEFAULT 0,
  `next_revision` bigint(20) NOT NULL DEFAULT 1,
  `first_expiry` datetime(3) DEFAULT NULL,
  `inconsistent_since` datetime(3) DEFAULT NULL,
  `created_at` datetime(3) NOT NULL,
  `protection` text DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `collection_name` (`domain_id`,`name`),
  CONSTRAINT `collection_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`),
  CONSTRAINT `collection_bounds` CHECK (`max_records` >= 1 and `max_record_bytes` between 1 and 1048576 and `max_bytes` >= `max_record_bytes` and (`ttl_seconds` is null or `ttl_seconds` >= 1)),
  CONSTRAINT `collection_counters` CHECK (`record_count` >= 0 and `record_bytes` >= 0 and `next_revision` >= 1)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `dead_letter_route` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue_id` bigint(20) DEFAULT NULL,
  `group_id` bigint(20) DEFAULT NULL,
  `of_expired` tinyint(1) NOT NULL,
  `target` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `runs_as` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `failing_since` datetime(3) DEFAULT NULL,
  `last_error` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `error_detail` text DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `dead_letter_route_queue` (`queue_id`),
  KEY `dead_letter_route_group` (`group_id`),
  CONSTRAINT `dead_letter_route_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE,
  CONSTRAINT `dead_letter_route_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `device` (
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `principal` bigint(20) NOT NULL,
  `mailbox_id` bigint(20) NOT NULL,
  `grants_ended` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`domain_id`,`name`),
  UNIQUE KEY `device_principal` (`principal`),
  UNIQUE KEY `device_mailbox` (`mailbox_id`),
  CONSTRAINT `device_principal` FOREIGN KEY (`principal`) REFERENCES `principal` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `domain` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `name` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `created_at` datetime(3) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `domain_name` (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `domain_webhook` (
  `domain_id` bigint(20) NOT NULL,
  `principal` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `target` varbinary(2560) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `succeeded_at` datetime(3) DEFAULT NULL,
  `failed_at` datetime(3) DEFAULT NULL,
  `failing_since` datetime(3) DEFAULT NULL,
  `last_error` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `delay_seconds` int(11) NOT NULL DEFAULT 0,
  `wake_when_nearly_full` tinyint(1) NOT NULL DEFAULT 0,
  `silent_when_nearly_full` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`domain_id`),
  CONSTRAINT `domain_webhook_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `encryption_key_use` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `table_name` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `key_id` int(10) unsigned NOT NULL,
  `confirmed_at` datetime(3) NOT NULL,
  `pass_began_at` datetime(3) DEFAULT NULL,
  `in_pass` tinyint(1) NOT NULL DEFAULT 0,
  `after_id` bigint(20) NOT NULL DEFAULT 0,
  `after_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL DEFAULT '0',
  `found` bigint(20) NOT NULL DEFAULT 0,
  `encrypted_again` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `encryption_key_use_key` (`key_id`,`table_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `envelope` (
  `mailbox_id` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `kind` tinyint(4) NOT NULL DEFAULT 0,
  `acknowledge_to` bigint(20) DEFAULT NULL,
  `digest` binary(32) NOT NULL,
  `body_bytes` int(11) NOT NULL,
  `protocol_version` int(11) NOT NULL,
  `content_type` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `accepted_at` datetime(3) NOT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `encryption_key` int(10) unsigned DEFAULT NULL,
  `body` mediumblob NOT NULL,
  `wake` tinyint(1) NOT NULL DEFAULT 1,
  `outcome_visible` tinyint(1) NOT NULL DEFAULT 0,
  `report_to` bigint(20) DEFAULT NULL,
  `replace_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `state_visible` tinyint(1) DEFAULT NULL,
  `waiting_since` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`mailbox_id`,`sequence`),
  UNIQUE KEY `envelope_identity` (`mailbox_id`,`sender`,`message_id`),
  KEY `envelope_expires_at` (`expires_at`),
  CONSTRAINT `envelope_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`),
  CONSTRAINT `envelope_sequence` CHECK (`sequence` >= 1),
  CONSTRAINT `envelope_body_bytes` CHECK (`body_bytes` >= 0),
  CONSTRAINT `envelope_expiry` CHECK (`expires_at` is null or `expires_at` > `accepted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `envelope_replaceable` (
  `mailbox_id` bigint(20) NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `replace_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (`mailbox_id`,`sender`,`replace_key`),
  CONSTRAINT `envelope_replaceable_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `first_token` (
  `token_hash` binary(32) NOT NULL,
  PRIMARY KEY (`token_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `flush_marker` (
  `id` bigint(20) NOT NULL,
  `number` bigint(20) unsigned NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `forwarded_message` (
  `mailbox_id` bigint(20) NOT NULL,
  `queue_id` bigint(20) NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `body_bytes` int(11) NOT NULL,
  PRIMARY KEY (`mailbox_id`,`queue_id`,`sender`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `idempotency_record` (
  `key_hash` binary(32) NOT NULL,
  `fingerprint` binary(32) NOT NULL,
  `status` smallint(6) NOT NULL,
  `response` mediumblob DEFAULT NULL,
  `encrypted` tinyint(1) NOT NULL,
  `encryption_key` int(10) unsigned DEFAULT NULL,
  `resource` varchar(256) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `created_at` datetime(3) NOT NULL,
  `expires_at` datetime(3) NOT NULL,
  `owners` varbinary(1024) DEFAULT NULL,
  PRIMARY KEY (`key_hash`),
  KEY `idempotency_record_expires_at` (`expires_at`),
  CONSTRAINT `idempotency_record_status` CHECK (`status` between 200 and 499),
  CONSTRAINT `idempotency_record_expiry` CHECK (`expires_at` > `created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `inbox` (
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `scope` varchar(128) NOT NULL,
  `message_id` varchar(200) NOT NULL,
  `message_type` varchar(128) NOT NULL,
  `message_version` int(11) NOT NULL,
  `conversation_id` varchar(200) NOT NULL,
  `correlation_id` varchar(200) DEFAULT NULL,
  `causation_id` varchar(200) DEFAULT NULL,
  `received_at` datetime(3) NOT NULL,
  `updated_at` datetime(3) NOT NULL,
  `completed_at` datetime(3) DEFAULT NULL,
  `dead_at` datetime(3) DEFAULT NULL,
  `attempts` int(11) NOT NULL,
  `generation` int(11) NOT NULL DEFAULT 0,
  `last_error` varchar(2048) DEFAULT NULL,
  `reserved_by` varchar(30) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `redrives` varchar(544) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`domain`,`scope`,`message_id`),
  KEY `inbox_completed_at` (`completed_at`),
  KEY `inbox_dead` (`domain`,`scope`,`dead_at`,`message_id`),
  CONSTRAINT `inbox_attempts` CHECK (`attempts` >= 0),
  CONSTRAINT `inbox_generation` CHECK (`generation` >= 0),
  CONSTRAINT `inbox_version` CHECK (`message_version` >= 1),
  CONSTRAINT `inbox_one_end` CHECK (`completed_at` is null or `dead_at` is null)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `inbox_conversion` (
  `slot` int(11) NOT NULL,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `scope` varchar(128) NOT NULL,
  `message_id` varchar(200) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `inbox_failure` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `scope` varchar(128) NOT NULL,
  `message_id` varchar(200) NOT NULL,
  `source` varchar(512) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `detail` varbinary(4096) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `inbox_failure_message` (`domain`,`scope`,`message_id`),
  CONSTRAINT `inbox_failure_message` FOREIGN KEY (`domain`, `scope`, `message_id`) REFERENCES `inbox` (`domain`, `scope`, `message_id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `inbox_reservation` (
  `millis` bigint(20) NOT NULL,
  `nonce` bigint(20) NOT NULL,
  `part` int(11) NOT NULL,
  `origin` text DEFAULT NULL,
  `restored` tinyint(1) NOT NULL DEFAULT 0,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `scope` varchar(128) NOT NULL,
  `message_id` varchar(200) NOT NULL,
  PRIMARY KEY (`millis`,`nonce`,`part`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `installation` (
  `slot` tinyint(4) NOT NULL,
  `id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `beat` bigint(20) NOT NULL,
  `dispatch` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `dispatch_since` datetime(3) NOT NULL,
  `call_ids_since` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`slot`),
  CONSTRAINT `installation_slot` CHECK (`slot` = 1),
  CONSTRAINT `installation_beat` CHECK (`beat` >= 0),
  CONSTRAINT `installation_dispatch` CHECK (`dispatch` in ('RUNNING','RESTORED','PAUSED'))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `jwt_issuer` (
  `slot` int(11) NOT NULL,
  `issuer` text NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `lease_holder` (
  `id` uuid NOT NULL,
  `principal_id` uuid NOT NULL,
  `server` binary(32) NOT NULL,
  `node_name` varchar(128) NOT NULL,
  `node_instance` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `queue_id` bigint(20) DEFAULT NULL,
  `group_id` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `lease_holder_server` (`server`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `leftover_grant_scan` (
  `slot` int(11) NOT NULL,
  `principal` bigint(20) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `mailbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `opaque_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL DEFAULT lcase(hex(random_bytes(16))),
  `retention` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `default_ttl_seconds` bigint(20) DEFAULT NULL,
  `max_pending_count` bigint(20) NOT NULL,
  `max_pending_bytes` bigint(20) NOT NULL,
  `max_envelope_bytes` int(11) NOT NULL,
  `acknowledgements` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `encrypted` tinyint(1) NOT NULL DEFAULT 1,
  `webhook` tinyint(1) NOT NULL DEFAULT 0,
  `next_sequence` bigint(20) NOT NULL,
  `first_sequence` bigint(20) NOT NULL DEFAULT 1,
  `last_accepted_at` datetime(3) DEFAULT NULL,
  `pending_count` bigint(20) NOT NULL,
  `pending_bytes` bigint(20) NOT NULL,
  `quarantined_count` int(10) unsigned NOT NULL DEFAULT 0,
  `inconsistent_since` datetime(3) DEFAULT NULL,
  `created_at` datetime(3) NOT NULL,
  `max_pending_count_per_sender` bigint(20) DEFAULT NULL,
  `max_pending_bytes_per_sender` bigint(20) DEFAULT NULL,
  `expired_count` bigint(20) NOT NULL DEFAULT 0,
  `prepared` text CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `woken_sequence` bigint(20) NOT NULL DEFAULT 0,
  `retired_sequence` bigint(20) NOT NULL DEFAULT 0,
  `forwarded` tinyint(1) NOT NULL DEFAULT 0,
  `released_count` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `mailbox_name` (`domain_id`,`name`),
  UNIQUE KEY `mailbox_opaque_id` (`opaque_id`),
  KEY `mailbox_inconsistent_since` (`inconsistent_since`),
  CONSTRAINT `mailbox_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`),
  CONSTRAINT `mailbox_retention` CHECK (`retention` = 'TIMED' and `default_ttl_seconds` is not null and `default_ttl_seconds` > 0 or `retention` = 'UNTIL_FINALIZED' and `default_ttl_seconds` is null),
  CONSTRAINT `mailbox_quota` CHECK (`max_pending_count` >= 1 and `max_pending_bytes` >= 1 and `max_envelope_bytes` >= 1),
  CONSTRAINT `mailbox_counters` CHECK (`pending_count` >= 0 and `pending_bytes` >= 0 and `next_sequence` >= 1 and `first_sequence` >= 1),
  CONSTRAINT `mailbox_empty` CHECK (`pending_count` > 0 or `pending_bytes` = 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `mailbox_forward` (
  `mailbox_id` bigint(20) NOT NULL,
  `queue` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `device_names` tinyint(1) NOT NULL,
  `runs_as` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `accepted_at` datetime(3) DEFAULT NULL,
  `failing_since` datetime(3) DEFAULT NULL,
  `last_error` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`mailbox_id`),
  CONSTRAINT `mailbox_forward_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `mailbox_receiver` (
  `mailbox_id` bigint(20) NOT NULL,
  `seen_at` datetime(3) NOT NULL,
  PRIMARY KEY (`mailbox_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `mailbox_sender` (
  `mailbox_id` bigint(20) NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `pending_count` bigint(20) NOT NULL,
  `pending_bytes` bigint(20) NOT NULL,
  PRIMARY KEY (`mailbox_id`,`sender`),
  CONSTRAINT `mailbox_sender_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`) ON DELETE CASCADE,
  CONSTRAINT `mailbox_sender_counters` CHECK (`pending_count` >= 1 and `pending_bytes` >= 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `mailbox_webhook` (
  `mailbox_id` bigint(20) NOT NULL,
  `principal` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `target` varbinary(2560) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `succeeded_at` datetime(3) DEFAULT NULL,
  `failed_at` datetime(3) DEFAULT NULL,
  `failing_since` datetime(3) DEFAULT NULL,
  `last_error` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `delay_seconds` int(11) NOT NULL DEFAULT 0,
  `wake_when_nearly_full` tinyint(1) NOT NULL DEFAULT 0,
  `silent_when_nearly_full` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`mailbox_id`),
  CONSTRAINT `mailbox_webhook_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`) ON DELETE CASCADE,
  CONSTRAINT `mailbox_webhook_failing` CHECK (`failing_since` is null or `failed_at` is not null and `failed_at` >= `failing_since` and `last_error` is not null)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `node` (
  `name` varchar(128) NOT NULL,
  `instance` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `seen_at` datetime(3) NOT NULL,
  `version` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `schema_version` int(11) DEFAULT NULL,
  `version_instance` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `health_instance` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `started_at` datetime(3) DEFAULT NULL,
  `status` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `checks` text DEFAULT NULL,
  `checked_at` datetime(3) DEFAULT NULL,
  `consumers` mediumtext DEFAULT NULL,
  `node_identifier` varchar(64) DEFAULT NULL,
  `db_server` varchar(300) DEFAULT NULL,
  `db_server_at` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`name`),
  KEY `this_build_is_too_old_for_the_database` (`schema_version`),
  CONSTRAINT `this_build_is_too_old_for_the_database` FOREIGN KEY (`schema_version`) REFERENCES `admitted_build` (`last_migration`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `outbox` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `event_type` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `version` smallint(6) NOT NULL,
  `subject_type` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `subject_id` bigint(20) NOT NULL,
  `detail` varchar(1024) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `coalesce_key` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `state` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `available_at` datetime(3) NOT NULL,
  `lease_until` datetime(3) DEFAULT NULL,
  `attempts` int(11) NOT NULL,
  `generation` int(11) NOT NULL DEFAULT 0,
  `last_error` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `finished_at` datetime(3) DEFAULT NULL,
  `due_at` datetime(3) GENERATED ALWAYS AS (if(`finished_at` is null,`available_at`,NULL)) STORED,
  PRIMARY KEY (`id`),
  UNIQUE KEY `outbox_coalesce_key` (`coalesce_key`),
  KEY `outbox_due` (`event_type`,`due_at`,`state`),
  KEY `outbox_finished_at` (`finished_at`),
  CONSTRAINT `outbox_state` CHECK (`state` in ('PENDING','PUBLISHED','DONE','DEAD')),
  CONSTRAINT `outbox_finished` CHECK (`state` in ('DONE','DEAD') = (`finished_at` is not null)),
  CONSTRAINT `outbox_attempts` CHECK (`attempts` >= 0),
  CONSTRAINT `outbox_coalesce` CHECK (`coalesce_key` is null or `state` = 'PENDING' and `lease_until` is null),
  CONSTRAINT `outbox_generation` CHECK (`generation` >= 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `prepared_part` (
  `millis` bigint(20) NOT NULL,
  `nonce` bigint(20) NOT NULL,
  `part` int(11) NOT NULL,
  `origin` text DEFAULT NULL,
  `restored` tinyint(1) NOT NULL DEFAULT 0,
  `kind` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `resource_id` bigint(20) NOT NULL,
  `pinned` bigint(20) DEFAULT NULL,
  `item_id` varchar(255) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `body_bytes` int(11) NOT NULL,
  `facts` text NOT NULL,
  `purpose` text DEFAULT NULL,
  `encryption_key` int(10) unsigned DEFAULT NULL,
  `body` mediumblob DEFAULT NULL,
  PRIMARY KEY (`millis`,`nonce`,`part`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `principal` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `principal_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `name` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `kind` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `subject` varchar(255) DEFAULT NULL,
  `policy_epoch` bigint(20) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `disabled_at` datetime(3) DEFAULT NULL,
  `erasing_since` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `principal_principal_id` (`principal_id`),
  UNIQUE KEY `principal_name` (`name`),
  UNIQUE KEY `principal_subject` (`subject`),
  KEY `principal_kind_name` (`kind`,`name`),
  KEY `principal_erasing` (`erasing_since`),
  CONSTRAINT `principal_kind` CHECK (`kind` in ('DEVICE','APPLICATION','OPERATOR')),
  CONSTRAINT `principal_epoch` CHECK (`policy_epoch` >= 1)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `push` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `queue_id` bigint(20) DEFAULT NULL,
  `group_id` bigint(20) DEFAULT NULL,
  `target` varbinary(2400) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `body` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `timeout_seconds` int(11) NOT NULL,
  `concurrency` int(11) NOT NULL,
  `runs_as` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `accepted_at` datetime(3) DEFAULT NULL,
  `failing_since` datetime(3) DEFAULT NULL,
  `failures` int(11) NOT NULL,
  `last_error` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `next_at` datetime(3) DEFAULT NULL,
  `headers` blob DEFAULT NULL,
  `failed_at` datetime(3) DEFAULT NULL,
  `failed_with` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `push_of_queue` (`queue_id`),
  UNIQUE KEY `push_of_group` (`group_id`),
  CONSTRAINT `push_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE,
  CONSTRAINT `push_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE,
  CONSTRAINT `push_source` CHECK (`queue_id` is null <> (`group_id` is null)),
  CONSTRAINT `push_body` CHECK (`body` in ('DELIVERY','PAYLOAD')),
  CONSTRAINT `push_bounds` CHECK (`timeout_seconds` between 1 and 600 and `concurrency` between 1 and 32),
  CONSTRAINT `push_failing` CHECK (`failures` = 0 and `failing_since` is null and `last_error` is null and `next_at` is null or `failures` > 0 and `failing_since` is not null and `last_error` is not null and `next_at` is not null)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `quarantined_envelope` (
  `mailbox_id` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `digest` binary(32) NOT NULL,
  `body_bytes` int(11) NOT NULL,
  `protocol_version` int(11) NOT NULL,
  `content_type` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `accepted_at` datetime(3) NOT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `body` mediumblob NOT NULL,
  `encryption_key` int(10) unsigned DEFAULT NULL,
  `kind` tinyint(4) NOT NULL,
  `acknowledge_to` bigint(20) DEFAULT NULL,
  `quarantined_at` datetime(3) NOT NULL,
  `wake` tinyint(1) NOT NULL DEFAULT 1,
  `outcome_visible` tinyint(1) NOT NULL DEFAULT 0,
  `report_to` bigint(20) DEFAULT NULL,
  `replace_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `state_visible` tinyint(1) DEFAULT NULL,
  `waiting_since` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`mailbox_id`,`sequence`),
  UNIQUE KEY `quarantined_envelope_identity` (`mailbox_id`,`sender`,`message_id`),
  KEY `quarantined_envelope_expires_at` (`expires_at`),
  CONSTRAINT `quarantined_envelope_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`),
  CONSTRAINT `quarantined_envelope_sequence` CHECK (`sequence` >= 1),
  CONSTRAINT `quarantined_envelope_body_bytes` CHECK (`body_bytes` >= 0),
  CONSTRAINT `quarantined_envelope_expiry` CHECK (`expires_at` is null or `expires_at` > `accepted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `incarnation` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `max_attempts` int(11) NOT NULL,
  `max_stored_messages` bigint(20) NOT NULL,
  `max_stored_bytes` bigint(20) NOT NULL,
  `max_in_flight_messages` bigint(20) NOT NULL,
  `max_in_flight_bytes` bigint(20) NOT NULL,
  `max_lease_seconds` int(11) NOT NULL,
  `retry_base_millis` bigint(20) NOT NULL,
  `retry_max_millis` bigint(20) NOT NULL,
  `retry_factor` double NOT NULL,
  `retry_jitter` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `max_dead_letter_messages` bigint(20) DEFAULT NULL,
  `max_dead_letter_bytes` bigint(20) DEFAULT NULL,
  `ordering` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `parked_head` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `payload_limit_bytes` int(11) NOT NULL,
  `paused` tinyint(1) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `protection` text DEFAULT NULL,
  `paused_at` datetime(3) DEFAULT NULL,
  `temporary_until` datetime(3) DEFAULT NULL,
  `max_in_flight_per_key` int(11) DEFAULT NULL,
  `max_leases_per_second` double DEFAULT NULL,
  `default_ttl_seconds` bigint(20) DEFAULT NULL,
  `parks_expired` tinyint(1) NOT NULL DEFAULT 0,
  `dead_letter_queue` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `expiry_queue` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `max_replace_delay_seconds` bigint(20) DEFAULT NULL,
  `is_last_value` tinyint(1) NOT NULL DEFAULT 0,
  `max_moves` int(11) DEFAULT NULL,
  `has_message_groups` tinyint(1) NOT NULL DEFAULT 0,
  `has_default_groups` tinyint(1) NOT NULL DEFAULT 0,
  PRIMARY KEY (`id`),
  UNIQUE KEY `queue_name` (`domain_id`,`name`),
  KEY `queue_temporary` (`temporary_until`),
  CONSTRAINT `queue_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`),
  CONSTRAINT `queue_dead_letters` CHECK (`max_dead_letter_messages` between 1 and `max_stored_messages` and `max_dead_letter_bytes` between 1 and `max_stored_bytes`),
  CONSTRAINT `queue_retry_jitter` CHECK (`retry_jitter` in ('NONE','FULL')),
  CONSTRAINT `queue_order` CHECK (`ordering` = 'STRICT_PER_KEY' and `parked_head` in ('CONTINUE','BLOCK') or `ordering` = 'COMPETING' and `parked_head` = 'CONTINUE'),
  CONSTRAINT `queue_bounds` CHECK (`max_attempts` between 1 and 1000 and `max_stored_messages` >= 1 and `max_stored_bytes` >= 1 and `max_in_flight_messages` >= 1 and `max_in_flight_bytes` >= 1 and `max_lease_seconds` between 1 and 43200 and `retry_base_millis` >= 0 and `retry_max_millis` >= `retry_base_millis` and `retry_factor` > 0 and `payload_limit_bytes` between 1 and 15728640)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_body` (
  `queue_id` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `body` mediumblob NOT NULL,
  PRIMARY KEY (`queue_id`,`sequence`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_correlation` (
  `queue_id` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `hash` binary(16) NOT NULL,
  PRIMARY KEY (`queue_id`,`sequence`),
  KEY `queue_correlation_hash` (`queue_id`,`hash`,`sequence`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_correlation_end` (
  `queue_id` bigint(20) NOT NULL,
  `last_sequence` bigint(20) NOT NULL,
  `probe` binary(16) NOT NULL,
  PRIMARY KEY (`queue_id`),
  CONSTRAINT `queue_correlation_end_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_counter` (
  `queue_id` bigint(20) NOT NULL,
  `stamp` bigint(20) NOT NULL,
  `stored_messages` bigint(20) NOT NULL,
  `stored_bytes` bigint(20) NOT NULL,
  `in_flight_messages` bigint(20) NOT NULL,
  `in_flight_bytes` bigint(20) NOT NULL,
  `dead_letter_messages` bigint(20) NOT NULL,
  `dead_letter_bytes` bigint(20) NOT NULL,
  `next_sequence` bigint(20) NOT NULL,
  `next_fence` bigint(20) NOT NULL,
  `arrivals` bigint(20) NOT NULL,
  `next_unread` bigint(20) NOT NULL,
  `first_ready` bigint(20) DEFAULT NULL,
  `first_timer` datetime(3) DEFAULT NULL,
  `first_retained` bigint(20) NOT NULL,
  `retained_since` datetime(3) DEFAULT NULL,
  `inconsistent_since` datetime(3) DEFAULT NULL,
  `ready_messages` bigint(20) NOT NULL DEFAULT 0,
  `scheduled_messages` bigint(20) NOT NULL DEFAULT 0,
  `counted_stamp` bigint(20) DEFAULT NULL,
  `sent_messages` bigint(20) NOT NULL DEFAULT 0,
  `parked_messages` bigint(20) NOT NULL DEFAULT 0,
  `turns` varchar(500) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `rate_until` bigint(20) DEFAULT NULL,
  `has_gate` tinyint(1) NOT NULL DEFAULT 0,
  `prepared` text CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `expired_messages` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`queue_id`),
  KEY `queue_counter_inconsistent_since` (`inconsistent_since`),
  CONSTRAINT `queue_counter_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE,
  CONSTRAINT `queue_counter_sound` CHECK (`stored_messages` >= 0 and `stored_bytes` >= 0 and `in_flight_messages` >= 0 and `in_flight_bytes` >= 0 and `dead_letter_messages` >= 0 and `dead_letter_bytes` >= 0 and `next_sequence` >= 1 and `next_fence` >= 1)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_failure` (
  `queue_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `failure` bigint(20) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `detail` varbinary(2048) NOT NULL,
  PRIMARY KEY (`queue_id`,`position`),
  CONSTRAINT `queue_failure_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_forward` (
  `queue_id` bigint(20) NOT NULL,
  `peer` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `queue` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `prefix` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `since_fence` bigint(20) NOT NULL,
  `runs_as` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `accepted_at` datetime(3) DEFAULT NULL,
  `failing_since` datetime(3) DEFAULT NULL,
  `failures` int(11) NOT NULL,
  `last_error` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `next_at` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`queue_id`),
  CONSTRAINT `queue_forward_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE,
  CONSTRAINT `queue_forward_failing` CHECK (`failures` = 0 and `failing_since` is null and `last_error` is null and `next_at` is null or `failures` > 0 and `failing_since` is not null and `last_error` is not null and `next_at` is not null)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_gate` (
  `queue_id` bigint(20) NOT NULL,
  `version` bigint(20) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  PRIMARY KEY (`queue_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_intake` (
  `queue_id` bigint(20) NOT NULL,
  `epoch` bigint(20) NOT NULL,
  `number` bigint(20) NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `sent_at` datetime(3) NOT NULL,
  `content_hash` binary(12) NOT NULL,
  `body_bytes` int(11) NOT NULL,
  `not_before` datetime(3) DEFAULT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `priority` tinyint(4) DEFAULT NULL,
  `fairness_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `body` mediumblob NOT NULL,
  PRIMARY KEY (`queue_id`,`epoch`,`number`,`message_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_message` (
  `queue_id` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `content_hash` binary(12) NOT NULL,
  `body_bytes` int(11) NOT NULL,
  `enqueued_at` datetime(3) NOT NULL,
  `state` tinyint(4) NOT NULL,
  `state_version` bigint(20) NOT NULL,
  `generation` int(11) NOT NULL,
  `attempts` int(11) NOT NULL,
  `fence` bigint(20) NOT NULL,
  `holder` uuid NOT NULL,
  `state_time` datetime(3) NOT NULL,
  `place` bigint(20) NOT NULL,
  `finished_by` binary(16) NOT NULL DEFAULT '\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0',
  `hops` tinyint(4) NOT NULL DEFAULT 0,
  `forward_fence` bigint(20) DEFAULT NULL,
  `ordering_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `key_place` bigint(20) DEFAULT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `reason` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `priority` tinyint(4) DEFAULT NULL,
  `fairness_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `marked_at` datetime(3) DEFAULT NULL,
  `replace_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `replace_sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `replaces_others` tinyint(1) DEFAULT NULL,
  `replace_rank` bigint(20) DEFAULT NULL,
  `chain_since` datetime(3) DEFAULT NULL,
  `deferred_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`queue_id`,`sequence`),
  UNIQUE KEY `queue_message_id` (`queue_id`,`message_id`),
  CONSTRAINT `queue_message_state` CHECK (`state` between 0 and 7),
  CONSTRAINT `queue_message_counts` CHECK (`body_bytes` >= 0 and `state_version` >= 1 and `generation` >= 1 and `attempts` >= 0 and `fence` >= 0),
  CONSTRAINT `queue_message_order` CHECK (`ordering_key` is null = (`key_place` is null))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_order` (
  `queue_id` bigint(20) NOT NULL,
  `ordering_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `place` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  PRIMARY KEY (`queue_id`,`ordering_key`,`place`,`sequence`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_place` (
  `queue_id` bigint(20) NOT NULL,
  `state` tinyint(4) NOT NULL,
  `place` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  PRIMARY KEY (`queue_id`,`state`,`place`,`sequence`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_receipt` (
  `queue_id` bigint(20) NOT NULL,
  `principal_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `request_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `fingerprint` binary(32) NOT NULL,
  `deliveries` varchar(8000) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `created_at` datetime(3) NOT NULL,
  PRIMARY KEY (`queue_id`,`principal_id`,`request_id`),
  KEY `queue_receipt_created_at` (`created_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_redrive` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `redrive_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `queue_id` bigint(20) NOT NULL,
  `principal_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `reason` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `ordering_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `first_seen_from` datetime(3) DEFAULT NULL,
  `first_seen_before` datetime(3) DEFAULT NULL,
  `max_messages` bigint(20) NOT NULL,
  `rate_per_second` int(11) DEFAULT NULL,
  `last_parked` bigint(20) NOT NULL,
  `done_parked` bigint(20) NOT NULL,
  `redriven` bigint(20) NOT NULL,
  `skipped` bigint(20) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `next_at` datetime(3) DEFAULT NULL,
  `finished_at` datetime(3) DEFAULT NULL,
  `refused_at` datetime(3) DEFAULT NULL,
  `to_queue` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `include_pending` tinyint(1) NOT NULL DEFAULT 0,
  `done_pending` bigint(20) NOT NULL DEFAULT 0,
  `stopped` tinyint(1) NOT NULL DEFAULT 0,
  `skipped_for` varchar(1024) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `to_source` tinyint(1) NOT NULL DEFAULT 0,
  `waiting_for` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `queue_redrive_id` (`redrive_id`),
  KEY `queue_redrive_queue` (`queue_id`),
  KEY `queue_redrive_next` (`next_at`),
  KEY `queue_redrive_finished` (`finished_at`),
  CONSTRAINT `queue_redrive_queue` FOREIGN KEY (`queue_id`) REFERENCES `queue` (`id`) ON DELETE CASCADE,
  CONSTRAINT `queue_redrive_bounds` CHECK (`max_messages` >= 1 and `rate_per_second` >= 1 and `done_parked` >= 0 and `last_parked` >= 0 and `redriven` between 0 and `max_messages` and `skipped` >= 0),
  CONSTRAINT `queue_redrive_end` CHECK (`next_at` is null = (`finished_at` is not null))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_replaceable` (
  `queue_id` bigint(20) NOT NULL,
  `replace_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `ordering_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `sequence` bigint(20) NOT NULL,
  PRIMARY KEY (`queue_id`,`replace_key`,`sender`,`ordering_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `queue_timer` (
  `queue_id` bigint(20) NOT NULL,
  `due_at` datetime(3) NOT NULL,
  `first_sequence` bigint(20) NOT NULL,
  `last_sequence` bigint(20) NOT NULL,
  PRIMARY KEY (`queue_id`,`due_at`,`first_sequence`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `record` (
  `collection_id` bigint(20) NOT NULL,
  `record_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  `value_bytes` int(11) NOT NULL,
  `digest` binary(32) DEFAULT NULL,
  `updated_at` datetime(3) NOT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `value` mediumblob NOT NULL,
  PRIMARY KEY (`collection_id`,`record_key`),
  KEY `record_expiry` (`collection_id`,`expires_at`),
  CONSTRAINT `record_counts` CHECK (`revision` >= 1 and `value_bytes` >= 1)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `restante_decision` (
  `id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `installation` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `outcome` varchar(9) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `probes` int(11) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `retention_change` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `change_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `state` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `principal` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `domain` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `mailbox_pattern` varchar(129) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `ttl_seconds` bigint(20) NOT NULL,
  `previewed_at` datetime(3) NOT NULL,
  `confirm_by` datetime(3) NOT NULL,
  `applied_at` datetime(3) DEFAULT NULL,
  `finished_at` datetime(3) DEFAULT NULL,
  `remove_count` bigint(20) NOT NULL,
  `remove_bytes` bigint(20) NOT NULL,
  `remove_oldest` datetime(3) DEFAULT NULL,
  `remove_newest` datetime(3) DEFAULT NULL,
  `shorten_count` bigint(20) NOT NULL,
  `shorten_bytes` bigint(20) NOT NULL,
  `shorten_oldest` datetime(3) DEFAULT NULL,
  `shorten_newest` datetime(3) DEFAULT NULL,
  `removed_count` bigint(20) NOT NULL,
  `removed_bytes` bigint(20) NOT NULL,
  `shortened_count` bigint(20) NOT NULL,
  `shortened_bytes` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `retention_change_change_id` (`change_id`),
  KEY `retention_change_state` (`state`,`confirm_by`),
  CONSTRAINT `retention_change_bounds` CHECK (`ttl_seconds` >= 1 and `confirm_by` > `previewed_at`),
  CONSTRAINT `retention_change_preview` CHECK (`remove_count` >= 0 and `shorten_count` >= 0 and `remove_count` = 0 = (`remove_oldest` is null) and `shorten_count` = 0 = (`shorten_oldest` is null)),
  CONSTRAINT `retention_change_progress` CHECK (`state` in ('PREVIEWED','EXPIRED') and `applied_at` is null and `finished_at` is null and `removed_count` = 0 and `shortened_count` = 0 or `state` = 'APPLYING' and `applied_at` is not null and `finished_at` is null and `removed_count` >= 0 and `shortened_count` >= 0 or `state` = 'DONE' and `applied_at` is not null and `finished_at` is not null and `removed_count` >= 0 and `shortened_count` >= 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `retention_change_mailbox` (
  `change_key` bigint(20) NOT NULL,
  `mailbox_id` bigint(20) NOT NULL,
  `last_sequence` bigint(20) NOT NULL,
  `done_sequence` bigint(20) NOT NULL,
  `remove_count` bigint(20) NOT NULL,
  `remove_bytes` bigint(20) NOT NULL,
  `remove_oldest` datetime(3) DEFAULT NULL,
  `remove_newest` datetime(3) DEFAULT NULL,
  `shorten_count` bigint(20) NOT NULL,
  `shorten_bytes` bigint(20) NOT NULL,
  `shorten_oldest` datetime(3) DEFAULT NULL,
  `shorten_newest` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`change_key`,`mailbox_id`),
  CONSTRAINT `retention_change_mailbox_change` FOREIGN KEY (`change_key`) REFERENCES `retention_change` (`id`),
  CONSTRAINT `retention_change_mailbox_sequences` CHECK (`done_sequence` >= 0 and `last_sequence` >= 1)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `retired_sequence` (
  `name_hash` binary(32) NOT NULL,
  `last_sequence` bigint(20) NOT NULL,
  PRIMARY KEY (`name_hash`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `saga` (
  `id` bigint(20) NOT NULL,
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(100) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  `state` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `changed_at` datetime(3) NOT NULL,
  `finished_at` datetime(3) DEFAULT NULL,
  `deadline_at` datetime(3) DEFAULT NULL,
  `deadline_revision` bigint(20) NOT NULL,
  `target` varchar(160) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `content_bytes` int(11) NOT NULL,
  `due_at` datetime(3) DEFAULT NULL,
  `refusal` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `refused_at` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `saga_name` (`domain_id`,`name`),
  KEY `saga_by_state` (`domain_id`,`state`,`name`),
  KEY `saga_due` (`due_at`),
  KEY `saga_finished` (`finished_at`),
  CONSTRAINT `saga_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`),
  CONSTRAINT `saga_state` CHECK (`revision` >= 1 and `state` in ('RUNNING','TIMED_OUT','COMPLETED','CANCELLED') and `finished_at` is null = `state` in ('RUNNING','TIMED_OUT')),
  CONSTRAINT `saga_deadline` CHECK (`due_at` is null = (`deadline_at` is null) and (`due_at` is null or `state` = 'RUNNING') and `refusal` is null = (`refused_at` is null))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `saga_part` (
  `saga_id` bigint(20) NOT NULL,
  `number` int(11) NOT NULL,
  `recorded_at` datetime(3) NOT NULL,
  `step` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `runs_as` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `content_bytes` int(11) NOT NULL,
  `digest` binary(12) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `content` mediumblob NOT NULL,
  PRIMARY KEY (`saga_id`,`number`),
  CONSTRAINT `saga_part_saga` FOREIGN KEY (`saga_id`) REFERENCES `saga` (`id`) ON DELETE CASCADE,
  CONSTRAINT `saga_part_number` CHECK (`number` between 0 and 101 and `step` is null = `number` in (0,101))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `sample` (
  `span` tinyint(4) NOT NULL,
  `at` datetime NOT NULL,
  `kind` tinyint(4) NOT NULL,
  `subject` bigint(20) NOT NULL,
  `sent` bigint(20) NOT NULL,
  `leased` bigint(20) NOT NULL,
  `finished` bigint(20) NOT NULL,
  `parked` bigint(20) NOT NULL,
  `stored` bigint(20) NOT NULL,
  `dead` bigint(20) NOT NULL,
  `oldest_seconds` bigint(20) DEFAULT NULL,
  `stored_before` bigint(20) NOT NULL,
  `dead_before` bigint(20) NOT NULL,
  `expired` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`span`,`at`,`kind`,`subject`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `sample_counter` (
  `kind` tinyint(4) NOT NULL,
  `subject` bigint(20) NOT NULL,
  `total_sent` bigint(20) NOT NULL,
  `total_leased` bigint(20) NOT NULL,
  `total_finished` bigint(20) NOT NULL,
  `total_parked` bigint(20) NOT NULL,
  `stored` bigint(20) NOT NULL,
  `dead` bigint(20) NOT NULL,
  `oldest_seconds` bigint(20) DEFAULT NULL,
  `sent` bigint(20) NOT NULL,
  `leased` bigint(20) NOT NULL,
  `finished` bigint(20) NOT NULL,
  `parked` bigint(20) NOT NULL,
  `minutes` bigint(20) NOT NULL,
  `leased_at` datetime DEFAULT NULL,
  `parked_at` datetime DEFAULT NULL,
  `total_expired` bigint(20) NOT NULL DEFAULT 0,
  `expired_at` datetime DEFAULT NULL,
  PRIMARY KEY (`kind`,`subject`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `sample_round` (
  `slot` tinyint(4) NOT NULL,
  `first_at` datetime DEFAULT NULL,
  `last_at` datetime DEFAULT NULL,
  `comparable` tinyint(1) NOT NULL,
  PRIMARY KEY (`slot`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `schedule` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(100) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `revision` bigint(20) NOT NULL,
  `runs_as` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `target` varchar(160) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `content_bytes` int(11) NOT NULL,
  `plan_type` varchar(8) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `plan` varchar(256) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `time_zone` varchar(64) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `starts_at` datetime(3) NOT NULL,
  `ends_at` datetime(3) DEFAULT NULL,
  `catch_up` int(11) NOT NULL,
  `grace_seconds` int(11) NOT NULL,
  `ttl_seconds` int(11) NOT NULL,
  `spread_seconds` int(11) NOT NULL,
  `overlap` varchar(8) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `paused_at` datetime(3) DEFAULT NULL,
  `paused_by` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `note` varchar(256) DEFAULT NULL,
  `zone_data` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `decided_through` datetime(3) NOT NULL,
  `next_at` datetime(3) DEFAULT NULL,
  `due_at` datetime(3) DEFAULT NULL,
  `ended_at` datetime(3) DEFAULT NULL,
  `last_sent_at` datetime(3) DEFAULT NULL,
  `last_run_at` datetime(3) DEFAULT NULL,
  `backfilled_through` datetime(3) DEFAULT NULL,
  `skipped_as` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `skipped_from` datetime(3) DEFAULT NULL,
  `refusal` varchar(32) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `refused_at` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `schedule_name` (`domain_id`,`name`),
  KEY `schedule_due` (`due_at`),
  KEY `schedule_zone_data` (`zone_data`),
  KEY `schedule_ended` (`ended_at`),
  CONSTRAINT `schedule_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`),
  CONSTRAINT `schedule_bounds` CHECK (`revision` >= 1 and `plan_type` in ('CRON','EVERY','AT') and `overlap` in ('ALLOW','SKIP','REPLACE') and `catch_up` between 0 and 1000 and `grace_seconds` between 0 and 86400 and `ttl_seconds` >= 0 and `spread_seconds` between 0 and 3600),
  CONSTRAINT `schedule_state` CHECK (`due_at` is null = (`paused_at` is not null or `ended_at` is not null) and `next_at` is null = (`ended_at` is not null) and `refusal` is null = (`refused_at` is null))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `schedule_content` (
  `schedule_id` bigint(20) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `content` mediumblob NOT NULL,
  PRIMARY KEY (`schedule_id`),
  CONSTRAINT `schedule_content_schedule` FOREIGN KEY (`schedule_id`) REFERENCES `schedule` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `schedule_occurrence` (
  `schedule_id` bigint(20) NOT NULL,
  `due_at` datetime(3) NOT NULL,
  `origin` varchar(8) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `last_due_at` datetime(3) NOT NULL,
  `occurrences` bigint(20) NOT NULL,
  `outcome` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `decided_at` datetime(3) NOT NULL,
  PRIMARY KEY (`schedule_id`,`due_at`,`origin`),
  KEY `schedule_occurrence_decided` (`decided_at`),
  CONSTRAINT `schedule_occurrence_range` CHECK (`last_due_at` >= `due_at` and `occurrences` >= 1 and (`outcome` <> 'SENT' or `occurrences` = 1))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `subqueue` (
  `queue_id` bigint(20) NOT NULL,
  `fairness_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `priority` tinyint(4) NOT NULL,
  `ready` bigint(20) NOT NULL,
  `in_flight` bigint(20) NOT NULL,
  `first_place` bigint(20) NOT NULL,
  `turn` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`queue_id`,`fairness_key`,`priority`),
  KEY `subqueue_turn` (`queue_id`,`priority`,`turn`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `subqueue_place` (
  `queue_id` bigint(20) NOT NULL,
  `fairness_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `priority` tinyint(4) NOT NULL,
  `place` bigint(20) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  PRIMARY KEY (`queue_id`,`fairness_key`,`priority`,`place`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `tombstone` (
  `mailbox_id` bigint(20) NOT NULL,
  `sender` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `message_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `finalization` tinyint(4) NOT NULL,
  `discard_reason` tinyint(4) DEFAULT NULL,
  `acknowledge_to` bigint(20) DEFAULT NULL,
  `digest` binary(32) NOT NULL,
  `accepted_at` datetime(3) NOT NULL,
  `expires_at` datetime(3) DEFAULT NULL,
  `finalized_at` datetime(3) NOT NULL,
  `outcome` tinyint(4) DEFAULT NULL,
  `state_visible` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`mailbox_id`,`sender`,`message_id`),
  KEY `tombstone_finalized_at` (`finalized_at`),
  CONSTRAINT `tombstone_mailbox` FOREIGN KEY (`mailbox_id`) REFERENCES `mailbox` (`id`),
  CONSTRAINT `tombstone_finalization` CHECK (`finalization` = 0 and `discard_reason` is null or `finalization` = 1 and `discard_reason` is not null and `discard_reason` between 1 and 5)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `domain_id` bigint(20) NOT NULL,
  `name` varchar(60) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `max_events` bigint(20) NOT NULL,
  `max_bytes` bigint(20) NOT NULL,
  `payload_limit_bytes` int(11) NOT NULL,
  `when_full` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `retain_seconds` bigint(20) NOT NULL,
  `pin_seconds` bigint(20) NOT NULL,
  `max_groups` int(11) NOT NULL,
  `latest_per_key` tinyint(1) NOT NULL,
  `filter_headers` text CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `paused` tinyint(1) NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `protection` text DEFAULT NULL,
  `temporary_until` datetime(3) DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `topic_name` (`domain_id`,`name`),
  KEY `topic_temporary` (`temporary_until`),
  CONSTRAINT `topic_domain` FOREIGN KEY (`domain_id`) REFERENCES `domain` (`id`),
  CONSTRAINT `topic_when_full` CHECK (`when_full` in ('REFUSE','DROP_OLDEST','DROP_FINISHED')),
  CONSTRAINT `topic_bounds` CHECK (`max_events` >= 1 and `max_bytes` >= 1 and `payload_limit_bytes` between 1 and 15728640 and (`retain_seconds` = 0 or `retain_seconds` >= 60) and (`pin_seconds` = 0 or `pin_seconds` >= 60) and `max_groups` between 1 and 100000)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_body` (
  `topic_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `body` mediumblob NOT NULL,
  PRIMARY KEY (`topic_id`,`position`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_busy_key` (
  `group_id` bigint(20) NOT NULL,
  `event_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `head` bigint(20) NOT NULL,
  `waiting` bigint(20) NOT NULL,
  `oldest` bigint(20) NOT NULL,
  `passed_over` bigint(20) NOT NULL,
  PRIMARY KEY (`group_id`,`event_key`),
  CONSTRAINT `topic_busy_key_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE,
  CONSTRAINT `topic_busy_key_counts` CHECK (`head` >= 1 and `waiting` >= 0 and `passed_over` >= 0 and (`oldest` >= 1 or `passed_over` = 0))
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_consumer` (
  `group_id` bigint(20) NOT NULL,
  `consumer_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  PRIMARY KEY (`group_id`,`consumer_id`),
  CONSTRAINT `topic_consumer_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_counter` (
  `topic_id` bigint(20) NOT NULL,
  `generation` bigint(20) NOT NULL,
  `first_position` bigint(20) NOT NULL,
  `next_position` bigint(20) NOT NULL,
  `total_events` bigint(20) NOT NULL,
  `total_bytes` bigint(20) NOT NULL,
  `removed_events` bigint(20) NOT NULL,
  `removed_bytes` bigint(20) NOT NULL,
  `latest_events` bigint(20) NOT NULL,
  `latest_bytes` bigint(20) NOT NULL,
  `last_published_at` datetime(3) NOT NULL,
  `bodies_from` bigint(20) NOT NULL,
  `events_from` bigint(20) NOT NULL,
  `inconsistent_since` datetime(3) DEFAULT NULL,
  `prepared` text CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`topic_id`),
  KEY `topic_counter_inconsistent_since` (`inconsistent_since`),
  CONSTRAINT `topic_counter_sound` CHECK (`first_position` between 1 and `next_position` and `removed_events` between 0 and `total_events` and `removed_bytes` between 0 and `total_bytes` and `latest_events` >= 0 and `latest_bytes` >= 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_dead_letter` (
  `topic_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `group_id` bigint(20) NOT NULL,
  `reason` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `attempts` int(11) NOT NULL,
  `first_at` datetime(3) NOT NULL,
  `last_at` datetime(3) NOT NULL,
  `redriven` tinyint(1) NOT NULL,
  `redrives` int(11) NOT NULL,
  PRIMARY KEY (`topic_id`,`position`,`group_id`),
  KEY `topic_dead_letter_group` (`group_id`,`position`),
  CONSTRAINT `topic_dead_letter_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_delivery` (
  `group_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `event_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `state` tinyint(4) NOT NULL,
  `fence` bigint(20) NOT NULL,
  `attempts` int(11) NOT NULL,
  `holder` uuid NOT NULL,
  `due_at` datetime(3) DEFAULT NULL,
  `number` bigint(20) NOT NULL,
  `redrives` int(11) NOT NULL,
  `first_at` datetime(3) NOT NULL,
  `events` tinyint(4) NOT NULL DEFAULT 1,
  PRIMARY KEY (`group_id`,`position`),
  KEY `topic_delivery_due` (`group_id`,`due_at`,`event_key`,`position`),
  CONSTRAINT `topic_delivery_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE,
  CONSTRAINT `topic_delivery_state` CHECK (`state` in (0,1,2) and `due_at` is not null or `state` in (3,4,5) and `due_at` is null)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_event` (
  `topic_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `event_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `content_hash` binary(12) NOT NULL,
  `type` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `event_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `body_bytes` int(11) NOT NULL,
  `total_events` bigint(20) NOT NULL,
  `total_bytes` bigint(20) NOT NULL,
  `published_at` datetime(3) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `null_payload` tinyint(1) NOT NULL DEFAULT 0,
  `filter_headers` text DEFAULT NULL,
  PRIMARY KEY (`topic_id`,`position`),
  UNIQUE KEY `topic_event_id` (`topic_id`,`event_id`),
  KEY `topic_event_key` (`topic_id`,`event_key`,`position`),
  CONSTRAINT `topic_event_counts` CHECK (`position` >= 1 and `body_bytes` >= 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_failure` (
  `group_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `failure` bigint(20) NOT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `detail` varbinary(2048) NOT NULL,
  PRIMARY KEY (`group_id`,`position`),
  CONSTRAINT `topic_failure_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_group` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `topic_id` bigint(20) NOT NULL,
  `name` varchar(60) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `filter` mediumtext NOT NULL,
  `ordering` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `parked_head` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `max_window` int(11) NOT NULL,
  `max_dead_letters` int(11) NOT NULL,
  `max_attempts` int(11) NOT NULL,
  `max_lease_seconds` int(11) NOT NULL,
  `retry_base_millis` bigint(20) NOT NULL,
  `retry_max_millis` bigint(20) NOT NULL,
  `retry_factor` double NOT NULL,
  `retry_jitter` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `created_at` datetime(3) NOT NULL,
  `subscription` binary(32) DEFAULT NULL,
  `temporary_until` datetime(3) DEFAULT NULL,
  `dead_letter_queue` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  UNIQUE KEY `topic_group_name` (`topic_id`,`name`),
  KEY `topic_group_subscription` (`subscription`),
  KEY `topic_group_temporary` (`temporary_until`),
  CONSTRAINT `topic_group_topic` FOREIGN KEY (`topic_id`) REFERENCES `topic` (`id`) ON DELETE CASCADE,
  CONSTRAINT `topic_group_ordering` CHECK (`ordering` in ('COMPETING','STRICT_PER_KEY')),
  CONSTRAINT `topic_group_parked_head` CHECK (`parked_head` in ('CONTINUE','PAUSE') or `parked_head` = 'BLOCK' and `ordering` = 'STRICT_PER_KEY'),
  CONSTRAINT `topic_group_retry_jitter` CHECK (`retry_jitter` in ('NONE','FULL')),
  CONSTRAINT `topic_group_bounds` CHECK (`max_window` between 1 and 100000 and `max_dead_letters` between 1 and 100000 and `max_attempts` between 1 and 1000 and `max_lease_seconds` between 1 and 43200 and `retry_base_millis` >= 0 and `retry_max_millis` >= `retry_base_millis` and `retry_factor` > 0)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_latest` (
  `topic_id` bigint(20) NOT NULL,
  `position` bigint(20) NOT NULL,
  `event_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `content_hash` binary(12) NOT NULL,
  `type` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `event_key` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `body_bytes` int(11) NOT NULL,
  `total_events` bigint(20) NOT NULL,
  `total_bytes` bigint(20) NOT NULL,
  `published_at` datetime(3) NOT NULL,
  `sequence` bigint(20) NOT NULL,
  `null_payload` tinyint(1) NOT NULL,
  `filter_headers` text DEFAULT NULL,
  `encryption_key` int(10) unsigned NOT NULL,
  `body` mediumblob NOT NULL,
  PRIMARY KEY (`topic_id`,`position`),
  KEY `topic_latest_key` (`topic_id`,`event_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_progress` (
  `group_id` bigint(20) NOT NULL,
  `topic_id` bigint(20) NOT NULL,
  `generation` bigint(20) NOT NULL,
  `pause` varchar(16) CHARACTER SET ascii COLLATE ascii_nopad_bin DEFAULT NULL,
  `checkpoint` bigint(20) NOT NULL,
  `issued` bigint(20) NOT NULL,
  `unfinished` bigint(20) NOT NULL,
  `delivered` bigint(20) NOT NULL,
  `oldest_number` bigint(20) NOT NULL,
  `replay_from` bigint(20) NOT NULL,
  `occupied` bigint(20) NOT NULL,
  `next_fence` bigint(20) NOT NULL,
  `first_due` datetime(3) NOT NULL,
  `dead_letters` bigint(20) NOT NULL,
  `arrivals` bigint(20) NOT NULL,
  `received_at` datetime(3) NOT NULL,
  `inconsistent_since` datetime(3) DEFAULT NULL,
  `finished_events` bigint(20) NOT NULL DEFAULT 0,
  `parked_events` bigint(20) NOT NULL DEFAULT 0,
  PRIMARY KEY (`group_id`),
  KEY `topic_progress_topic` (`topic_id`),
  KEY `topic_progress_inconsistent_since` (`inconsistent_since`),
  CONSTRAINT `topic_progress_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE,
  CONSTRAINT `topic_progress_pause` CHECK (`pause` in ('ADMINISTRATOR','DEAD_LETTER')),
  CONSTRAINT `topic_progress_sound` CHECK (`checkpoint` between 0 and `issued` and `unfinished` >= 0 and `dead_letters` >= 0 and `next_fence` >= 1)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `topic_receipt` (
  `group_id` bigint(20) NOT NULL,
  `principal_id` varchar(36) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `request_id` varchar(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `fingerprint` binary(32) NOT NULL,
  `deliveries` varchar(8000) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL,
  `created_at` datetime(3) NOT NULL,
  PRIMARY KEY (`group_id`,`principal_id`,`request_id`),
  KEY `topic_receipt_created_at` (`created_at`),
  CONSTRAINT `topic_receipt_group` FOREIGN KEY (`group_id`) REFERENCES `topic_group` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;

CREATE TABLE `xa_commit` (
  `xid` varbinary(255) NOT NULL,
  `transactionManagerID` varchar(64) DEFAULT NULL,
  `actionuid` varbinary(64) DEFAULT NULL,
  `probes` int(11) NOT NULL DEFAULT 0,
  PRIMARY KEY (`xid`),
  KEY `xa_commit_node` (`transactionManagerID`,`actionuid`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin;
