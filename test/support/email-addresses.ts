import { latestAddresses } from '../../src/network/identity/email/queries.ts';

/** SQL that makes every confirmed address old enough to get an undo link, by adding a change to the outbox. */
export const establishAddressesSql = `insert into starling.addresses (user_id, revision, address, language, refused, trusted_since)
  select user_id, revision + 1, address, language, refused, now() - interval '1 day' from ${latestAddresses} where address <> ''
  on conflict (user_id) do update set revision = excluded.revision, trusted_since = excluded.trusted_since`;
