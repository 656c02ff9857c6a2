import type { Logger } from '../../platform/logger.ts';
import type { Random } from '../../platform/random.ts';
import type { Examples } from './examples.ts';
import { handles, people } from './people.ts';
import { mediaAuthors, type MediaScene, mediaScenes, repeatedMediaScenes } from './media-scenes.ts';
import { scenes } from './scenes.ts';
import { seedThreads, liveThreads } from './threads.ts';
import type { Studio } from './studio.ts';
import type { Town } from './town.ts';

const initialLikes = 200;
const initialReposts = 20;

const commandsInFlight = 40;

/** Mean interval between actions. Every third action is a post. */
const actionIntervalMs = 2_000;

/** The simulation stops after about half a day, so that a forgotten demo cannot fill the disk. */
const threadsMax = 3_500;

/** One post with media follows this many threads, so that the newest pages have some. */
const threadsPerMediaScene = 8;

/** Creates the profiles, follows and posts at the first start. */
export async function seedTown(town: Town, { follows, threads }: Examples): Promise<void> {
  await forEachConcurrently(handles, (handle) => town.send(handle, { type: 'UpdateProfile', bio: people[handle][1] }));
  // The author of a thread and the users who reply to it follow each other.
  const friends = [...seedThreads, ...liveThreads].flatMap(({ lines: [first, ...replies] }) =>
    replies.flatMap(([other]) =>
      other === first![0]
        ? []
        : ([
            [first![0], other],
            [other, first![0]],
          ] as const),
    ),
  );
  await forEachConcurrently([...follows, ...friends], ([follower, followee]) => town.follow(follower, followee));
  await forEachConcurrently(mediaAuthors, (author) => town.follow('june_moves', author));
  await forEachConcurrently(threads, (thread) => town.postThread(thread));
  await forEachConcurrently(Array.from({ length: initialReposts }), () => town.react('Repost'));
  // Alternate threads and scenes, so that the first page shows both.
  for (const [index, scene] of scenes.entries()) {
    const thread = seedThreads.at(index - scenes.length);
    if (thread) await town.postThread(thread);
    await scene(town);
  }
  await forEachConcurrently(Array.from({ length: initialLikes }), () => town.react('LikePost'));
}

interface Simulation {
  readonly studio: Studio | undefined;
  readonly isNew: boolean;
  readonly random: Random;
  readonly signal: AbortSignal;
  readonly logger: Logger;
}

/** Simulates ongoing activity. No thread is repeated until all have been posted. */
export async function simulateActivity(
  town: Town,
  { threads }: Examples,
  { studio, isNew, random, signal, logger }: Simulation,
): Promise<void> {
  const all = [...liveThreads, ...threads, ...seedThreads];
  const pause = () => town.clock.sleep(actionIntervalMs * (0.5 + random.float()), signal);
  async function actBetweenPosts(): Promise<void> {
    await pause();
    await town.react('LikePost');
    await pause();
    const roll = random.float();
    await (roll < 0.05 ? town.follow(town.anybody(), town.anybody()) : town.react(roll < 0.2 ? 'Repost' : 'LikePost'));
    await pause();
  }
  const report = (error: unknown) => logger.debug({ error: String(error) }, 'demo thread ended early');
  async function postMedia(scene: MediaScene): Promise<void> {
    if (studio && !signal.aborted) await scene(town, studio).catch(report);
  }

  // Media takes a few seconds to encode, so it is posted after the start. Meanwhile, users only like posts, which keeps the media on the
  // first page.
  let isEncoding = isNew && studio !== undefined;
  async function postFirstMedia(): Promise<void> {
    for (const scene of mediaScenes) await postMedia(scene);
    isEncoding = false;
  }
  async function likeMeanwhile(): Promise<void> {
    while (isEncoding && !signal.aborted) await pause().then(() => town.react('LikePost'));
  }
  if (isEncoding) await Promise.all([postFirstMedia(), likeMeanwhile().catch(report)]);
  for (let count = 1; count <= threadsMax && !signal.aborted; count += 1) {
    await town.postThread(all[(count - 1) % all.length]!, actBetweenPosts).catch(report);
    const turn = count / threadsPerMediaScene;
    // The first round is left out, because its pictures may just have been posted.
    if (Number.isInteger(turn) && turn >= repeatedMediaScenes.length)
      await postMedia(repeatedMediaScenes[turn % repeatedMediaScenes.length]!);
  }
}

/** Runs `work` in concurrent batches, in order. After a failure, it waits for the current batch to settle and then throws. */
export async function forEachConcurrently<Item>(items: readonly Item[], work: (item: Item) => Promise<unknown>): Promise<void> {
  for (let index = 0; index < items.length; index += commandsInFlight)
    for (const result of await Promise.allSettled(items.slice(index, index + commandsInFlight).map(work)))
      if (result.status === 'rejected') throw result.reason;
}
