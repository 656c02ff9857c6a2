import { expect, onTestFinished, test } from 'vitest';
import { appAt } from '../../../support/mastodon-app.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { signUp } from '../../../support/user-client.ts';
import { readAll } from '../../../support/whole-log.ts';

test('only changes are recorded, and muting does not hide a conversation that has left the archive', { tags: 'journey' }, async () => {
  const system = await startWholeSystem();
  onTestFinished(() => system.stop());
  const [ada, , cyd] = await signUp(system.urls[0], 'ada', 'ben', 'cyd');
  const write = () => appAt(system.urls[0], ada.token).post('statuses', { status: '@ben hello', visibility: 'direct' });
  const list = async () => (await ada.ask('{ conversations { edges { node { id muted } } } }')).conversations.edges;
  await write();
  const { id } = (await list())[0].node;
  expect(await cyd.act('archiveConversation', `id: "${id}"`)).toBe('conversation-not-found');
  for (const _ of ['once', 'again']) await ada.act('archiveConversation', `id: "${id}"`);
  expect(await list()).toEqual([]);
  await write();
  for (const _ of ['once', 'again']) await ada.ask(`mutation { muteConversation(id: "${id}") { userErrors { code } } }`);
  expect(await list()).toEqual([{ node: { id, muted: true } }]);
  const types = (await readAll(system.node.log)).flatMap(({ events }) => events.map(({ type }) => type));
  expect(types.filter((type) => type.startsWith('Conversation'))).toEqual([
    'ConversationArchived',
    'ConversationMuted',
    'ConversationUnarchived',
  ]);
});
