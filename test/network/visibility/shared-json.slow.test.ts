import { afterAll, expect, test } from 'vitest';
import { formatPosition } from '../../../src/events/position.ts';
import { createShutdownStack } from '../../../src/node/shutdown-stack.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { threadQuery } from '../../../web/site/content/threads/operations.generated.ts';
import { notificationsQuery } from '../../../web/site/feeds/notifications/operations.generated.ts';
import { homeQuery, publicTimelineQuery } from '../../../web/site/feeds/timelines/operations.generated.ts';
import { gql } from '../../support/graphql-client.ts';
import { useModeratedSite, type Member } from '../../support/moderated-site.ts';
import { startRemoteGateway } from '../../support/remote-gateway.ts';
import { seed } from '../../support/seeds.ts';
import { serverKey } from '../../support/server-api.ts';
import { sized } from '../../support/soak.ts';
import { eventually } from '../../support/wait-for.ts';
import { probePath } from '../extension/probe-system.ts';
import { probe } from '../extension/probe.ts';
import { randomActions } from '../feeds/notifications/random-actions.ts';

// Viewers share the JSON of cached posts and users. Whatever they do, each must get the response that graphql-js gives them, both on the same
// gateway and on one that caches nothing.

const { site, join, decide } = useModeratedSite({ serverKeys: serverKey, extension: probePath, publicUrl: 'https://town.example' });
const stack = createShutdownStack(silentLogger);
afterAll(async () => {
  probe.resolve = undefined;
  await stack.stop();
});

const operations = sized(240, { soak: 2_000 });
const operationsPerCheck = 8;
const emojis = ['👍', '😂', '🎉', '😮'];

const withFields = (document: string, post: string, user: string) =>
  document.replace('fragment Post on Post{', `$&${post} `).replace('fragment Author on User{', `$&${user} `);
const withMoreFields = (document: string) =>
  withFields(
    document,
    'viewerLikes hashtags mentions{handle viewerFollows} viewerCanQuote viewerMutedWords pinned',
    'url followerCount postCount followsViewer requestedViewer',
  );
const withExtension = (document: string) => withFields(document, 'extProbe(factor:2)', 'extProbe');
/** A document with a directive is never compiled. */
const uncompiled = (document: string) => withFields(document, 'id@skip(if:false)', '');

async function ask(url: string, viewer: Member | undefined, query: string, variables: object): Promise<unknown> {
  const atLeast = formatPosition((await site.system.node.log.tail())!.position);
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...(viewer && { authorization: `Bearer ${viewer.token}` }) },
    body: JSON.stringify({ query, variables, extensions: { atLeast } }),
  });
  const { data, errors } = (await response.json()) as { data: unknown; errors?: unknown };
  expect(errors).toBeUndefined();
  return data;
}

test(
  `every viewer gets their own response during ${operations} random operations (STARLING_SEED=${seed})`,
  async () => {
    const { system } = site;
    const [url] = system.urls;
    const plain = await startRemoteGateway(system, stack, 0);
    await gql(url, 'mutation { setChannelCreators(creators: EVERYONE) { __typename } }', {}, serverKey);
    const users: Member[] = [];
    while (users.length < 4) users.push(await join());
    for (const user of users) for (const { handle } of users) await user.act('follow', `handle: "${handle}"`);
    await users[0]!.act('createFilter', 'title: "Weather" contexts: [HOME, PUBLIC, THREAD] action: WARN keywords: [{ keyword: "rain" }]');
    probe.resolve = (_parent, _args, { viewerId }) => viewerId ?? 'visitor';
    const random = seededRandom(seed);
    const act = randomActions(system, users, random, (user, isLimited) => decide(site.mod, user, isLimited ? 'LIMIT' : 'UNLIMIT'));
    let responses = '';

    async function compare(document: string, variables: object, viewers: readonly (Member | undefined)[]): Promise<void> {
      const [core, extended] = [withMoreFields(document), withExtension(document)];
      for (const viewer of viewers) {
        const expected = await ask(plain.url, viewer, uncompiled(core), variables);
        expect(await ask(url, viewer, core, variables)).toEqual(expected);
        const found = await ask(url, viewer, extended, variables);
        expect(found).toEqual(await ask(url, viewer, uncompiled(extended), variables));
        responses += JSON.stringify([expected, found]);
      }
    }

    /** Everyone reacts to the same few posts, each with an emoji of their own, and the site's list changes in between. */
    async function react(): Promise<void> {
      const at = Math.floor(random.float() * users.length);
      const { edges } = (await users[at]!.ask('{ homeTimeline(first: 2) { edges { node { id } } } }')).homeTimeline;
      for (const { node } of edges) await users[at]!.act('like', `id: "${node.id}" emoji: "${emojis[at]}"`);
      const offered = random.float() < 0.2 ? emojis.slice(1) : emojis;
      await gql(url, `mutation { setReactionEmojis(emojis: ${JSON.stringify(offered)}) { __typename } }`, {}, serverKey);
      await eventually(
        async () => (await gql(plain.url, '{ about { reactionEmojis } }')).about.reactionEmojis[1] === offered[0],
        'both gateways know the list',
      );
    }

    for (let done = 1; done <= operations; done++) {
      await act();
      if (done % 4 === 0) await react();
      if (done % operationsPerCheck !== 0) continue;
      await system.caughtUp();
      // The order decides whose request renders a post.
      const viewers = users
        .map((user) => ({ user, rank: random.float() }))
        .toSorted((a, b) => a.rank - b.rank)
        .map(({ user }) => user);
      await compare(homeQuery, { first: 8 }, viewers);
      await compare(publicTimelineQuery, { first: 4 }, [viewers[0], undefined, viewers[1]]);
      await compare(notificationsQuery, { first: 3 }, viewers.slice(0, 2));
      const [edge] = (await viewers[0]!.ask('{ homeTimeline(first: 1) { edges { node { url } } } }')).homeTimeline.edges;
      if (edge) await compare(threadQuery, { url: edge.node.url, first: 10 }, [...viewers.slice(0, 3), undefined]);
    }

    for (const seen of ['"viewerLikes":true', '"viewerFollows":true', '"title":"Weather"', '"viewerRole":"', '"editedAt":"', '"visitor"'])
      expect(responses.includes(seen), seen).toBe(true);
    for (const emoji of emojis) expect(responses).toContain(`"viewerReaction":"${emoji}"`);
  },
  operations * 1_000 + 100_000,
);
