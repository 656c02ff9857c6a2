import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { apiError } from '../../../../src/gateway/errors.ts';
import type { PostRule } from '../../../../src/network/content/posts/rule.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

const postRule = vi.fn<PostRule>();
let system: WholeSystem;
let ann: UserClient;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
  Object.assign(system.services, { postRule });
  [ann] = await signUp(system.urls[1], 'ann');
});
afterAll(() => system.stop());
beforeEach(() => void postRule.mockReset());

test('receives the whole post after an edit', async () => {
  const parent = await ann.post('parent');
  const { id } = await ann.post('reply', { inReplyTo: parent.id });
  await ann.act('editPost', `id: "${id}", contentWarning: "long"`);
  expect(postRule.mock.lastCall![1]).toMatchObject({ id, inReplyTo: parent.id, text: 'reply', details: { contentWarning: 'long' } });
});

test('records nothing that the rule rejects or fails on, but still recognizes retries', async () => {
  const create = () => ann.post('first', { commandId: 'create' });
  const { id } = await create();
  const edit = (text: string) => ann.act('editPost', `id: "${id}", text: "${text}", commandId: "${text}"`);
  await edit('second');
  await edit('third');
  const tail = await system.node.log.tail();

  postRule.mockResolvedValue('No advertising.');
  await expect(ann.post('new')).rejects.toThrow('post-rejected');
  expect(await edit('new')).toBe('post-rejected');
  expect(await appAt(system.urls[1], ann.token).refusal('POST', 'statuses', { status: 'new' })).toMatch(/^422.*No advertising/);
  expect([(await create()).id, await edit('second')]).toEqual([id, undefined]);

  postRule.mockRejectedValue(apiError('OVERLOADED'));
  await expect(ann.post('new')).rejects.toThrow('OVERLOADED');
  expect([(await create()).id, await edit('second')]).toEqual([id, undefined]);
  expect(await system.node.log.tail()).toEqual(tail);
});
