import type { Step } from './channels.ts';
import { fieldPages, type Probe } from './probe.ts';
import type { Site } from './site.ts';

/**
 * `classic` has 25 old posts that the `devotee`, who follows them, has liked. Ever more posts without reactions bury these. Every fan likes
 * `<classic>`.
 */
export async function createClassics(site: Site): Promise<void> {
  const { idOf, post, send } = site.direct;
  for (const handle of ['classic', 'devotee']) await site.signUp(handle);
  await send('devotee', { type: 'FollowUser', followeeId: idOf('classic') });
  for (let count = 0; count < 25; count += 1) {
    site.ids['classic'] = await post('classic', { text: '#classic' });
    await send('devotee', { type: 'LikePost', postId: site.ids['classic'], authorId: idOf('classic') });
  }
}

export async function buryClassics(site: Site, step: Step): Promise<void> {
  const { idOf, post, send } = site.direct;
  await step(() => post('classic', { text: '#classic' }));
  await step((fan) => send(fan, { type: 'LikePost', postId: site.ids['classic'], authorId: idOf('classic') }));
}

const feed = (input: string) => `feed(${input} $page) { edges { cursor reason node { text likeCount author { handle } } } }`;

// A first page grows with its candidates until they reach `limits.feedCandidatesMax`, so it is measured on sources that keep theirs.
const laterPage = (...probe: Parameters<typeof fieldPages>): Probe[] => fieldPages(...probe).slice(1);

export const rankedFeedProbes: readonly Probe[] = [
  Object.entries({ user: 'user: "classic"', tag: 'tag: "classic"', home: 'home: true' }).flatMap(([name, source]) =>
    fieldPages(`Query.feed, top of ${name}`, 'devotee', feed(`name: "top" period: MONTH source: { ${source} }`), { share: 0 }),
  ),
  laterPage('Query.feed, top of the site', 'reader', feed('name: "top"')),
  laterPage('Query.feed, for you', 'friend', feed('name: "for-you"'), { share: 0.2 }),
].flat();
