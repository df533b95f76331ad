-- The Selaras outbox for PostgreSQL. Running this script again changes nothing.
-- It looks in the catalog first, because "create index if not exists" waits for open transactions and blocks new ones.
-- The block is in single quotes, since not every tool that splits scripts knows dollar quotes.
do '
begin
  if (select count(*) from pg_class c join pg_namespace n on n.oid = c.relnamespace
      where n.nspname = current_schema() and c.relname in (''selaras_outbox_next'', ''selaras_outbox_message'',
        ''selaras_outbox_held'', ''selaras_outbox_key'', ''selaras_outbox_relay'')) = 5 then
    return;
  end if;
  perform pg_advisory_xact_lock(hashtext(''selaras_outbox''));

  create table if not exists selaras_outbox (
    id bigint generated always as identity primary key,
    destination varchar(262) not null,
    ordering_key varchar(256),
    message_id varchar(256) not null,
    entry text not null,
    created_at timestamp with time zone default clock_timestamp() not null,
    refused boolean default false not null,
    error varchar(1000)
  );
  create index if not exists selaras_outbox_next on selaras_outbox (refused, destination, id);
  create index if not exists selaras_outbox_message on selaras_outbox (message_id);
  create index if not exists selaras_outbox_held on selaras_outbox (ordering_key, destination) where refused;
  create index if not exists selaras_outbox_key on selaras_outbox (ordering_key, destination, id)
    where ordering_key is not null and refused is not true;

  -- One row, which names the instance that is relaying.
  create table if not exists selaras_outbox_relay (
    id int primary key,
    owner varchar(32) not null,
    renewals bigint not null
  );
end';
