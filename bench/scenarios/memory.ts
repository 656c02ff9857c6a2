import { startChild, type Child } from '../calls.ts';
import type { FollowsSize } from '../generated-follows.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import type { IndexMemory, IndexMemoryCalls } from '../index-memory-process.ts';
import type { MemoryCalls } from '../memory-process.ts';
import type { Testbed } from '../testbed.ts';

const idleActorBytes = 2_048;
const rememberedCommandBytes = 32;
const manyPostsBytes = 250 * 1_024;

export async function* measureMemory(testbed: Testbed): AsyncGenerator<Result> {
  yield* await measureActors(testbed);
  yield* await measureIndex(testbed);
}

/** Measures the heap that passivation frees, after a full collection. */
async function measureActors(testbed: Testbed): Promise<readonly Result[]> {
  testbed.progress('memory of actors');
  const child: Child<MemoryCalls> = startChild(new URL('../memory-process.ts', import.meta.url), { nodeOptions: ['--expose-gc'] });
  const { posts, passivated } = testbed.sizes.memory;
  try {
    const found = await child.call('measure', { input: testbed.input, sizes: testbed.sizes.memory });
    const size = (title: string, bytes: number, value: number, notes: readonly string[]): Result => ({
      scenario: 'memory',
      title,
      measured: spreadOf([bytes]),
      unit: 'B',
      target: { kind: 'at most', value },
      notes,
    });
    const remembered = found.commandsPerActor.toFixed(1);
    return [
      size('idle active actor, mean', found.bytesPerActor, idleActorBytes + rememberedCommandBytes * found.commandsPerActor, [
        `mean of ${found.actors.toLocaleString('en-US')} actors that remember ${remembered} commands each`,
      ]),
      size(`actor with ${posts.toLocaleString('en-US')} posts`, found.bytesOf10kPosts, manyPostsBytes, [
        `posted over a year; ${Math.round(found.bytesOf10kPostsToday / 1_024)} KB if posted in one day, when all command ids are retained`,
      ]),
      {
        scenario: 'memory',
        title: `retained after passivating ${passivated.toLocaleString('en-US')} actors`,
        measured: spreadOf([found.leftAfterPassivation * 100]),
        unit: '% of the heap',
        target: atMost(1),
        notes: [],
      },
    ];
  } finally {
    await child.stop();
  }
}

/** Measures a gateway's follow graph at two sizes, to separate the cost per user from the cost per follow. */
async function measureIndex(testbed: Testbed): Promise<readonly Result[]> {
  const { users, followsPerUser } = testbed.sizes.index;
  const measure = async (size: FollowsSize): Promise<IndexMemory> => {
    testbed.progress(`index memory: ${size.followsPerUser} follows per user`);
    const child: Child<IndexMemoryCalls> = startChild(new URL('../index-memory-process.ts', import.meta.url), {
      nodeOptions: ['--expose-gc'],
    });
    try {
      return await child.call('measure', size);
    } finally {
      await child.stop();
    }
  };
  const few = await measure({ users, followsPerUser: 1 });
  const all = await measure({ users, followsPerUser });
  const perFollow = (all.bytes - few.bytes) / (all.follows - few.follows);
  const perUser = (all.bytes - perFollow * all.follows) / users;
  const title = 'home timeline index';
  const size = (what: string, value: number, unit: string) => ({
    scenario: 'memory',
    title: `${title}, ${what}`,
    measured: spreadOf([value]),
    unit,
  });
  return [
    {
      ...size(`${users.toLocaleString('en-US')} users, ${followsPerUser} follows on average`, all.bytes / 1e9, 'GB'),
      target: atMost(2),
      notes: [`loaded in ${all.seconds.toFixed(0)} s; excluding posts`],
    },
    { ...size('per user', perUser, 'B'), notes: [] },
    { ...size('per follow', perFollow, 'B'), notes: [] },
  ];
}
