import type { Command } from '../../../actors/decider.ts';
import type { UserId } from '../../../events/ids.ts';
import type { ClusterView, GatewayServices } from '../../../gateway/context.ts';
import { repeat } from '../../../platform/repeat.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import { isUpgrading } from './during-upgrade.ts';
import { conversionOf, listFilters } from './list-filters.ts';
import { secondsMin } from '../relationships/mute-duration.ts';

const firstCheckMs = 5_000;
const pauseMs = 1_000;

type Ports = Pick<GatewayServices, 'database' | 'commands' | 'clock' | 'logger'> & { readonly cluster: Pick<ClusterView, 'nodes'> };

/** Returns what stops it. */
export function startMuteExpiry(ports: Ports): () => Promise<void> {
  const failure = 'mutes whose time is up could not be ended: it is tried every minute';
  // No mute that begins between two looks ends before the second.
  return repeat(ports, { firstMs: firstCheckMs, everyMs: secondsMin * 1_000, failure }, (signal) => expireDue(ports, signal));
}

/** Actors of suspended accounts decide nothing: their mutes end when they are back. */
const nextExpiries = `
  (select muter as owner, muted, null as word, until from ${live}.mute_ends where not ${isInactive('mute_ends.muter')} order by until limit 100)
  union all
  (select user_id, null, word, until from ${live}.muted_words
    where until is not null and not ${isInactive('muted_words.user_id')} order by until limit 100)
  order by until limit 100`;

/** Returns in how many milliseconds there is more to do. */
async function expireDue(ports: Ports, signal: AbortSignal): Promise<number> {
  const { database, commands, clock } = ports;
  const ends = await database.query<{ owner: UserId; muted: UserId | null; word: string; until: string }>({ text: nextExpiries });
  for (const { owner, muted, word, until } of ends) {
    const due = Number(until);
    if (due > clock.now() || signal.aborted) return Math.max(due - clock.now(), pauseMs);
    if (muted === null && !isUpgrading(ports)) await convertWordGroups(ports, owner);
    const command: Command = muted === null ? { type: 'UnmuteWord', word, due } : { type: 'UnmuteUser', otherId: muted, due };
    await commands.send(owner, command);
  }
  return ends.length > 0 ? pauseMs : Infinity;
}

/** A word group would lose its keyword when the muted word ends. The rows of the groups stay, and are ignored from then on. */
async function convertWordGroups({ database, commands }: Ports, owner: UserId): Promise<void> {
  let remaining = await listFilters(database, owner);
  for (const group of remaining.filter(({ storedAs }) => storedAs === 'word group')) {
    const { answer } = await commands.send(owner, conversionOf(group, remaining));
    if (answer.outcome === 'accepted') remaining = remaining.filter((each) => each !== group);
    else if (answer.outcome !== 'rejected') throw new Error(`a filter could not be converted: ${answer.outcome}`);
  }
}
