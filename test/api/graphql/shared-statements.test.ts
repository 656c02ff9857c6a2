import { graphql } from 'graphql';
import { expect, onTestFinished, test } from 'vitest';
import type { UserId } from '../../../src/events/ids.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { networkApi } from '../../support/network-api.ts';
import { Loaders } from '../../../src/network/model/loaders.ts';
import { waitForLogTail } from '../../../src/network/model/read-your-writes.ts';
import { startSystem } from '../../integration/gateway/system.ts';

test('concurrent requests share SQL statements, and each viewer still gets their own result', async () => {
  const system = await startSystem();
  onTestFinished(() => system.stop());
  const { services } = system;
  const act = async ({ token }: { token: string }, field: string, input: string, selection = 'position') => {
    const { done } = await system.gql(`mutation { done: ${field}(input: { ${input} }) { ${selection} } }`, {}, token);
    await waitForLogTail(services);
    return done.post?.id;
  };
  const [ann, ben, cas] = await Promise.all([system.register('ann'), system.register('ben'), system.register('cas')]);
  const [fan, blocker, muter] = await Promise.all([system.register('fan'), system.register('foe'), system.register('shy')]);
  await act(ben, 'follow', 'handle: "ann"');
  await act(fan, 'follow', 'handle: "ann"');
  const followersOnly = await act(ann, 'createPost', 'text: "closed" visibility: FOLLOWERS', 'post { id }');
  const open = await act(ben, 'createPost', `text: "open" visibility: PUBLIC inReplyTo: "${followersOnly}"`, 'post { id }');
  const last = await act(cas, 'createPost', `text: "last" inReplyTo: "${open}"`, 'post { id }');
  await act(fan, 'like', `id: "${last}"`);
  await act(blocker, 'block', 'handle: "ben"');
  await act(muter, 'mute', 'handle: "cas"');

  const schema = createSchema(networkApi);
  const page = await services.timelinePages.profiles(
    null,
    [cas.id as UserId],
    { replies: true, reposts: true },
    { take: 'first', count: 1 },
    false,
  );
  // Resolve synchronously, so that all requests continue in the same event loop turn.
  schema.getQueryType()!.getFields().publicTimeline!.resolve = () => page[0];
  const source = '{ publicTimeline { grouped { node { text viewerLikes author { locked viewerFollows viewerMutes } } } } }';
  const read = async (viewerId: UserId | null) =>
    JSON.stringify(await graphql({ schema, source, contextValue: { services, viewerId, loaders: new Loaders(services, viewerId) } }));
  const viewers = [fan.id, muter.id, blocker.id, null, fan.id, blocker.id, muter.id] as (UserId | null)[];
  const alone: string[] = [];
  for (const viewer of viewers) alone.push(await read(viewer));
  expect(alone.slice(0, 4).map((response) => response.match(/closed|open|last|\w+(?=":true)/g)?.join(' '))).toEqual([
    'closed viewerFollows open last viewerLikes',
    'open last viewerMutes',
    'last',
    'open last',
  ]);

  system.takeStatements();
  expect(await Promise.all(viewers.map(read))).toEqual(alone);
  expect(system.takeStatements().filter((name) => !name.includes('muted-words'))).toEqual(['above-answers', 'marks', 'relations']);
});
