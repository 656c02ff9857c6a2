import type { Command } from '../../../actors/decider.ts';
import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { repeat } from '../../../platform/repeat.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import type { MigrationServices } from '../../model/row-migration/row-migration.ts';
import { migrateKeyNow } from '../../model/row-migration/migrate-keys.ts';
import { wordGroupsMigration } from './migration.ts';
import { muteSecondsMin } from '../relationships/mute-duration.ts';

const firstCheckMs = 5_000;
const delayMsMin = 1_000;

type Ports = MigrationServices & Pick<GatewayServices, 'logger'>;

/** Starts the job that ends expired mutes, and returns a function that stops it. */
export function startMuteExpiry(ports: Ports): () => Promise<void> {
  const failure = 'could not end expired mutes; retrying every minute';
  // The interval is the minimum mute duration, so a mute created between two checks cannot expire before the second.
  return repeat(ports, { firstMs: firstCheckMs, intervalMs: muteSecondsMin * 1_000, failure }, (signal) => expireDue(ports, signal));
}

/** Skips inactive accounts, whose actors would reject the command. Their mutes end once the account is restored. */
const nextExpiries = `
  (select muter as owner, muted, null as word, until from ${live}.mute_ends where not ${isInactive('mute_ends.muter')} order by until limit 100)
  union all
  (select user_id, null, word, until from ${live}.muted_words
    where until is not null and not ${isInactive('muted_words.user_id')} order by until limit 100)
  order by until limit 100`;

/** Returns the milliseconds until the next run is due. */
async function expireDue(ports: Ports, signal: AbortSignal): Promise<number> {
  const { database, commands, clock } = ports;
  const expiries = await database.query<{ owner: UserId; muted: UserId | null; word: string; until: string }>({ text: nextExpiries });
  for (const { owner, muted, word, until } of expiries) {
    const due = Number(until);
    if (due > clock.now() || signal.aborted) return Math.max(due - clock.now(), delayMsMin);
    // A word group would lose the keyword, whereas an expired filter keeps it.
    if (muted === null) await migrateKeyNow(ports, wordGroupsMigration, owner);
    const command: Command = muted === null ? { type: 'UnmuteWord', word, due } : { type: 'UnmuteUser', otherId: muted, due };
    await commands.send(owner, command);
  }
  return expiries.length > 0 ? delayMsMin : Infinity;
}
