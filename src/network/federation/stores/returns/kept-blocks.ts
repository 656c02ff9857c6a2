import type { Command } from '../../../../actors/decider.ts';
import type { UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';

// The read model forgets who has blocked or muted a deleted account, so a copy waits here in case the account returns.

interface KeptBlock {
  readonly memberId: UserId;
  readonly otherId: UserId;
  readonly isMute: boolean;
  readonly until: number | null;
}

const table = 'starling.federation_kept_blocks';

/** Call it before the account is deleted. */
export async function keepBlocks(services: FederatingServices, accountId: UserId): Promise<void> {
  await waitForLogTail(services);
  await services.database.query({
    text: `insert into ${table} (account_id, member_id, is_mute, until)
      select blocked, blocker, false, null from ${live}.blocks where blocked = $1
      union all select muted, muter, true, until from ${live}.mutes left join ${live}.mute_ends using (muter, muted) where muted = $1
      on conflict do nothing`,
    values: [accountId],
  });
}

export async function passOnBlocks(services: FederatingServices, accountId: UserId, successorId: UserId): Promise<void> {
  const { database } = services;
  // Releases up to 0.5.0 kept no copy, but the ledger has the blocks that they sent. An undone one has an expiry.
  await database.query({
    text: `insert into ${table} (account_id, member_id, is_mute) select $1::text::uuid, user_id, false
      from ${live}.users join starling.federation_ledger on user_id = users.id
      where host is null and kind = 'Block' and target = $1 and expires_at is null on conflict do nothing`,
    values: [accountId],
  });
  await database.query({
    text: `update ${table} set successor_id = $2 where $1 in (account_id, successor_id)`,
    values: [accountId, successorId],
  });
  await applyKeptBlocks(services, 'successor_id', successorId);
}

/** A suspended member accepts no commands, so their rows stay until they are restored. */
export async function applyKeptBlocks(services: FederatingServices, by: 'successor_id' | 'member_id', id: UserId): Promise<void> {
  const { database, clock } = services;
  const rows = await database.query<KeptBlock>({
    text: `select member_id as "memberId", successor_id as "otherId", is_mute as "isMute", until::float8 from ${table} kept
      where ${by} = $1 and successor_id in (select user_id from ${live}.remote_actors) and not ${isInactive('kept.member_id')}
        and (until <= $2) is not true`,
    values: [id, clock.now()],
  });
  const text = `delete from ${table} where member_id = $1 and successor_id = $2 and is_mute = $3`;
  for (const row of rows) {
    // Without a viewer, no rate limit applies.
    const { accepted } = await sendCommand(contextFor(services, null), toCommand(row, clock.now()), null, row.memberId);
    if (accepted) await database.query({ text, values: [row.memberId, row.otherId, row.isMute] });
  }
}

function toCommand({ otherId, isMute, until }: KeptBlock, now: number): Command {
  if (!isMute) return { type: 'BlockUser', otherId };
  return { type: 'MuteUser', otherId, ...(until !== null && { term: { until, seconds: Math.ceil((until - now) / 1_000) } }) };
}
