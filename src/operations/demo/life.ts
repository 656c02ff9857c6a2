import type { Logger } from '../../platform/logger.ts';
import type { Random } from '../../platform/random.ts';
import type { Examples } from './examples.ts';
import { handles, people } from './people.ts';
import { scenes } from './scenes.ts';
import { firstTalks, laterTalks } from './talks.ts';
import type { Town } from './town.ts';

const firstLikes = 200;
const firstReposts = 20;

/** Commands on their way at the same time. */
const commandsInFlight = 40;

/** Mean time between two actions. Every third is a post. */
const actionEveryMs = 2_000;

/** Talks of one start, which last for half a day: a forgotten demo must not fill the disk. */
const talksMax = 3_500;

/** What the first start brings. */
export async function moveIn(town: Town, { follows, talks }: Examples): Promise<void> {
  await forEach(handles, (handle) => town.send(handle, { type: 'UpdateProfile', bio: people[handle][1] }));
  // Who talk to each other follow each other.
  const friends = [...firstTalks, ...laterTalks].flatMap(({ lines: [first, ...answers] }) =>
    answers.flatMap(([other]) =>
      other === first![0]
        ? []
        : ([
            [first![0], other],
            [other, first![0]],
          ] as const),
    ),
  );
  await forEach([...follows, ...friends], ([follower, followee]) => town.follow(follower, followee));
  await forEach(talks, (talk) => town.talk(talk));
  await forEach(Array.from({ length: firstReposts }), () => town.react('Repost'));
  // In turns, so that the first page has both.
  for (const [at, scene] of scenes.entries()) {
    const talk = firstTalks.at(at - scenes.length);
    if (talk) await town.talk(talk);
    await scene(town);
  }
  await forEach(Array.from({ length: firstLikes }), () => town.react('LikePost'));
}

/** Nothing is said again before all has been said. */
export async function liveOn(town: Town, { talks }: Examples, random: Random, signal: AbortSignal, logger: Logger): Promise<void> {
  const all = [...laterTalks, ...talks, ...firstTalks];
  const pause = () => town.clock.sleep(actionEveryMs * (0.5 + random.float()), signal);
  async function meanwhile(): Promise<void> {
    await pause();
    await town.react('LikePost');
    await pause();
    const dice = random.float();
    await (dice < 0.05 ? town.follow(town.anybody(), town.anybody()) : town.react(dice < 0.2 ? 'Repost' : 'LikePost'));
    await pause();
  }
  for (let count = 0; count < talksMax && !signal.aborted; count += 1)
    await town
      .talk(all[count % all.length]!, meanwhile)
      .catch((error: unknown) => logger.debug({ error: String(error) }, 'a talk of the demo ended early'));
}

/** Begins them in their order. The first failure keeps the rest from beginning, and is thrown once nothing is under way. */
export async function forEach<Item>(items: readonly Item[], work: (item: Item) => Promise<unknown>): Promise<void> {
  for (let at = 0; at < items.length; at += commandsInFlight)
    for (const result of await Promise.allSettled(items.slice(at, at + commandsInFlight).map(work)))
      if (result.status === 'rejected') throw result.reason;
}
