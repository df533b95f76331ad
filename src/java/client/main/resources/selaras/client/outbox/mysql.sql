-- The Selaras outbox for MySQL 8.0.17 and later. Running this script again changes nothing.
create table if not exists selaras_outbox (
  id bigint auto_increment primary key,
  destination varchar(262) not null,
  ordering_key varchar(256),
  message_id varchar(256) not null,
  entry mediumtext not null,
  created_at datetime(3) not null default (utc_timestamp(3)),
  refused boolean default false not null,
  error varchar(1000),
  index selaras_outbox_next (refused, destination, id),
  index selaras_outbox_message (message_id),
  index selaras_outbox_held (ordering_key, destination, refused)
) engine = InnoDB character set utf8mb4 collate utf8mb4_0900_bin;

-- One row, which names the instance that is relaying.
create table if not exists selaras_outbox_relay (
  id int primary key,
  owner varchar(32) not null,
  renewals bigint not null
) engine = InnoDB character set utf8mb4 collate utf8mb4_0900_bin;
