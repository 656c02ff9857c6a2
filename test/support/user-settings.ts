import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { createFreshData } from './fresh-data.ts';
import { gql } from './graphql-client.ts';
import { appAt } from './mastodon-app.ts';
import { createTempDir } from './temp-dir.ts';

// The settings that version 0.2.0 kept only in the database. The requests work with that release too.

/** The title and the words of each filter. */
export const wordFilters = [['Weather', 'rain', 'hail'], ['Cabs', 'hail'], ['Empty']] as const;

/** Sets each kind of setting. Starts conversations with three other users. */
export async function chooseSettings(url: string, token: string, partners: readonly string[]) {
  const app = appAt(url, token);
  const mutate = async (field: string) => (await gql(url, `mutation { it: ${field} }`, {}, token)).it;
  await app.patch('accounts/update_credentials', { source: { privacy: 'private', sensitive: true, language: 'de' } });
  for (const [title, ...words] of wordFilters) {
    const keywords_attributes = words.map((keyword) => ({ keyword, whole_word: true }));
    await app.post('/api/v2/filters', {
      title,
      filter_action: 'hide',
      context: ['home', 'notifications', 'public', 'thread', 'account'],
      keywords_attributes,
    });
  }
  const launch = async (word: string): Promise<string> =>
    (await mutate(`launchTracker(input: { track: ["${word}", "two words"], commandId: "${word}" }) { tracker { id } }`)).tracker.id;
  await mutate(`stopTracker(input: { id: "${await launch('wren')}" }) { position }`);
  const trackerId = await launch('moth');

  const { muted, archived, both, lastMessageId } = await startConversations(url, token, partners);
  for (const id of [muted, both]) await mutate(`muteConversation(id: "${id}") { userErrors { code } }`);
  for (const id of [archived, both]) await mutate(`archiveConversation(input: { id: "${id}" }) { userErrors { code } }`);
  await writeAfterArchiving(url, token, partners, lastMessageId);
  return { trackerId, mutedId: muted };
}

/** Returns the ids of three new conversations, named by what will be done to them. */
export async function startConversations(url: string, token: string, partners: readonly string[]) {
  const app = appAt(url, token);
  const ids: string[] = [];
  for (const handle of partners) {
    await app.post('statuses', { status: `@${handle} hello`, visibility: 'direct' });
    ids.push((await gql(url, '{ conversations(first: 1) { edges { node { id } } } }', {}, token)).conversations.edges[0].node.id);
  }
  const last = await app.post('statuses', { status: `@${partners[1]} oops`, visibility: 'direct' });
  return { muted: ids[0]!, archived: ids[1]!, both: ids[2]!, lastMessageId: last.id as string };
}

/** An archive marker has to outlast the message that it points to, and in a muted conversation also a new message. */
export async function writeAfterArchiving(url: string, token: string, partners: readonly string[], lastMessageId: string): Promise<void> {
  const app = appAt(url, token);
  await app.delete(`statuses/${lastMessageId}`);
  await app.post('statuses', { status: `@${partners[2]} still archived`, visibility: 'direct' });
}

export async function readSettings(url: string, token: string) {
  const app = appAt(url, token);
  const query = `{ mutedWords { word } conversations { edges { node { id muted } } } requests: conversations(requests: true) { edges { node { id muted } } }
    trackers { edges { node { id track source endpoint launchedAt stoppedAt } } } }`;
  const { mutedWords, ...others } = await gql(url, query, {}, token);
  return {
    ...others,
    mutedWords: mutedWords.map(({ word }: { word: string }) => word).toSorted(),
    // Version 0.2.0 has no quote policies.
    preferences: { ...(await app.get('preferences')), 'posting:default:quote_policy': undefined },
    filters: await app.get('/api/v2/filters'),
  };
}

/** Replaces the database of a stopped system with an empty one. */
export async function loseDatabase(data: string): Promise<void> {
  const folder = await createTempDir('empty');
  await rm(join(data, postgresFolder), { recursive: true });
  await rename(join(await createFreshData(join(folder.path, 'data')), postgresFolder), join(data, postgresFolder));
  await folder.remove();
}
