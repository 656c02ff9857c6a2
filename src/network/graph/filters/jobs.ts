import type { UserId } from '../../../events/ids.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { UnrecordedRowServices } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import { recordKeyNow } from '../../model/unrecorded-rows/record-keys.ts';
import { unrecordedWordGroups } from './unrecorded-rows.ts';
import { muteSecondsMin } from '../relationships/mute-duration.ts';
import type { Jobs, PeriodicJob } from '../../model/jobs/job.ts';
import { expiryJob } from '../../model/jobs/expiry-job.ts';

/** The mutes of an inactive account end once it is restored. */
const nextExpiries = `
  (select muter as owner, muted, null as word, until::float8 as due from ${live}.mute_ends
    where not ${isInactive('mute_ends.muter')} order by until limit 100)
  union all
  (select user_id, null, word, until from ${live}.muted_words
    where until is not null and not ${isInactive('muted_words.user_id')} order by until limit 100)
  order by due limit 100`;

export const jobs: Jobs = (services) => [muteExpiry(services)];

export function muteExpiry(services: UnrecordedRowServices): PeriodicJob {
  const { database, commands, clock } = services;
  return expiryJob(clock, {
    name: 'ends of mutes',
    sends: false,
    firstMs: 5_000,
    intervalMs: muteSecondsMin * 1_000,
    failure: 'could not end expired mutes; retrying every minute',
    selectNext: () => database.query<{ owner: UserId; muted: UserId | null; word: string; due: number }>({ text: nextExpiries }),
    async expire({ owner, muted, word, due }) {
      // A word group would lose the keyword, whereas an expired filter keeps it.
      if (muted === null) await recordKeyNow(services, unrecordedWordGroups, owner);
      await commands.send(owner, muted === null ? { type: 'UnmuteWord', word, due } : { type: 'UnmuteUser', otherId: muted, due });
    },
  });
}
