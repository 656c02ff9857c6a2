import { features } from '../../src/network/registry.ts';
import { mutedWordId, type WordGroup } from '../../src/network/graph/filters/word-groups.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { hashToNumericId } from '../../src/network/model/values/numeric-ids.ts';
import { gql } from './graphql-client.ts';
import { startConversations, wordFilters, writeAfterArchiving } from './user-settings.ts';
import type { WholeSystem } from './whole-system.ts';

// Writes the rows in which version 0.2.0 kept settings. `test/cluster/stopped-upgrade.test.ts` migrates those of the real release.

interface Owner {
  readonly token: string;
  readonly userId: string;
}

/** Holds up the migration during `work`, on every gateway in this process. */
export async function withUnrecordedRowsHeld<Result>(work: () => Promise<Result>): Promise<Result> {
  const migrations = features.flatMap(({ unrecordedRows = [] }) => unrecordedRows);
  const originals = migrations.map(({ record }) => record);
  const working = Promise.resolve().then(work);
  for (const [index, migration] of migrations.entries()) {
    const record: typeof migration.record = (...args) => Promise.allSettled([working]).then(() => originals[index]!(...args));
    Object.assign(migration, { record });
  }
  try {
    return await working;
  } finally {
    for (const [index, migration] of migrations.entries()) Object.assign(migration, { record: originals[index] });
  }
}

/** Stores what `chooseSettings` chooses. */
export async function storeLegacySettings(system: WholeSystem, owner: Owner, partners: readonly string[]) {
  const [url] = system.urls;
  const { token, userId } = owner;
  const sql = (text: string, ...values: unknown[]) => system.services.database.query({ text, values: [userId, ...values] });
  await storeWordGroups(
    system,
    owner,
    wordFilters.map(([title, ...words]) => ({ title, words })),
  );
  for (const [name, value] of Object.entries({ privacy: 'private', sensitive: true, language: 'de' }))
    await sql(`insert into starling.app_notes values ($1, 'posting', $2, $3)`, name, JSON.stringify(value));
  await storeTracker(system, owner, 'wren', { stopped: true });
  const trackerId = await storeTracker(system, owner, 'moth');

  const { muted, archived, both, lastMessageId } = await startConversations(url, token, partners);
  await system.caughtUp();
  await sql(
    `insert into starling.conversation_marks (user_id, conversation, muted, archived)
      select user_id, conversation, conversation <> $3, case when conversation <> $2 then max(place) end from ${live}.deliveries
      where user_id = $1 and conversation in ($2, $3, $4) group by user_id, conversation
      on conflict (user_id, conversation) do update set muted = excluded.muted, archived = excluded.archived`,
    muted,
    archived,
    both,
  );
  await writeAfterArchiving(url, token, partners, lastMessageId);
  return { trackerId, mutedId: muted };
}

/** Stores all of a user's filters at once, because muting a word migrates the groups that exist. */
export async function storeWordGroups(
  system: WholeSystem,
  { token, userId }: Owner,
  groups: readonly { readonly title: string; readonly words: readonly string[]; readonly seconds?: number }[],
): Promise<void> {
  const mute = 'mutation ($word: String!, $seconds: Int) { muteWord(input: { word: $word, seconds: $seconds }) { position } }';
  for (const { words, seconds } of groups) for (const word of words) await gql(system.urls[0], mute, { word, seconds }, token);
  await system.caughtUp();
  for (const [index, { title, words, seconds }] of groups.entries()) {
    const until = seconds === undefined ? null : Date.now() + seconds * 1_000;
    const group: WordGroup = { id: hashToNumericId(`${userId} ${index}`), title, until, words: words.map(mutedWordId) };
    const text = `insert into starling.app_notes values ($1, 'filter', $2, $3)`;
    await system.services.database.query({ text, values: [userId, group.id, JSON.stringify(group)] });
  }
}

/** Returns the tracker's id. */
export async function storeTracker({ services }: WholeSystem, { userId }: Owner, word: string, { stopped = false } = {}): Promise<string> {
  const id = crypto.randomUUID();
  await services.database.query({
    text: `with source as (insert into trackers.sources (type, name) values ('STARLING', '') on conflict (type, name) do update set name = '' returning *)
      insert into trackers.trackers (id, owner, command_id, track, launched_at, stopped_at, type, name, seen_from, dropped_from, seen_to, dropped_to)
      select $1::uuid, $2, $1::text, $3, $4::timestamptz, case when $5 then $4::timestamptz end, type, name, seen, dropped,
        case when $5 then seen end, case when $5 then dropped end from source`,
    values: [id, userId, [word, 'two words'], new Date().toISOString(), stopped],
  });
  return id;
}
