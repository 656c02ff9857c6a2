import { createPost, expected } from '../documents.ts';
import { atMost, median, ratioResult, type RatioDescription, type Result } from '../harness.ts';
import { tickSeconds } from '../processes.ts';
import { withCluster, type Cluster, type Cost } from '../returning/cluster.ts';
import { figure } from '../table.ts';
import type { Testbed } from '../testbed.ts';

export interface ReturningSizes {
  /** The events in each user's stream, and the users who return in each round. */
  readonly groups: Readonly<Record<'short' | 'typical' | 'long', { readonly events: number; readonly users: number }>>;
  readonly warmUpRounds: number;
  readonly rounds: number;
}

/** How many users post at the same time. */
const connections = 16;
/** The first load of an actor replays its whole history. More of them at once could time out. */
const firstConnections = 2;
/** After their first post, all users stay for this many more, which are the baseline. */
const activePosts = 3;
/** They then leave after up to this many further posts. An eviction saves no snapshot after a short visit, so the next return costs more. */
const furtherPostsMax = 7;
const postWithinMs = 15 * 60_000;

/** The cost of one post, or of evicting one actor. */
interface UnitCost extends Cost {
  readonly seconds: number;
}

/** What happens when users come back: a first post that loads their actors, more posts, and the eviction. */
interface Visit {
  readonly returning: UnitCost;
  readonly active: UnitCost;
  readonly eviction: UnitCost;
}

/**
 * Compares the first post of a user whose actor was evicted with the same user's next posts, in a cluster with three log replicas.
 *
 * The CPU time covers all servers, and the messages are those that Starling's nodes exchange with NATS. An eviction is measured as an
 * orderly shutdown of the actor node, including its fixed cost. Add it to the return for the whole cost of a visit. A post costs more here
 * than under full load, because the batches are smaller. Few users have a long history, so fixed costs weigh more in their results.
 */
export function measureReturning(testbed: Testbed): Promise<readonly Result[]> {
  const { groups, warmUpRounds, rounds } = testbed.sizes.returning;
  // A visit would double a short history, so each round has new users.
  const everyone = [
    { users: 1, events: 2 },
    groups.typical,
    groups.long,
    { ...groups.short, users: groups.short.users * (warmUpRounds + rounds) },
  ];
  // The last event of each history is a real post, which loads the actor once.
  const eventsByUser = everyone.flatMap(({ users, events }) => Array<number>(users).fill(events - 1));
  testbed.progress('returning: starting NATS');
  return withCluster(testbed, eventsByUser, async (cluster) => {
    testbed.progress('returning: loading every actor');
    const tokens = (await cluster.system.call('openSessions', {})).map(({ token }) => token);
    await post(testbed, cluster, tokens, firstConnections);
    await cluster.stopActors();
    const [probe, typical, long, short] = everyone.map(({ users }) => tokens.splice(0, users)) as [string[], string[], string[], string[]];

    const visits: Record<keyof typeof groups, Visit[]> = { short: [], typical: [], long: [] };
    for (let round = -warmUpRounds; round < rounds; round++) {
      testbed.progress(round < 0 ? 'returning: warming up' : `returning: round ${round + 1} of ${rounds}`);
      const users = { short: short.splice(0, groups.short.users), typical, long };
      for (const name of ['short', 'typical', 'long'] as const) {
        await cluster.startActors();
        // The gateway has found the node once a post succeeds.
        await post(testbed, cluster, probe);
        await cluster.settle();
        const visit = await measureVisit(testbed, cluster, users[name], round + warmUpRounds);
        if (round >= 0) visits[name].push(visit);
      }
    }
    return resultsOf(groups, visits);
  });
}

/** Sends one post with each token. Returns the seconds that they took. */
async function post(testbed: Testbed, { system }: Cluster, tokens: readonly string[], connectionsMax = connections): Promise<number> {
  const { total } = await testbed.load({
    port: system.port,
    connections: Math.min(connectionsMax, tokens.length),
    tokens,
    bodies: testbed.texts.map(createPost),
    expect: expected.mutation,
    forMs: postWithinMs,
    requestsMax: tokens.length,
  });
  return total.seconds;
}

async function measureVisit(testbed: Testbed, cluster: Cluster, tokens: readonly string[], round: number): Promise<Visit> {
  /** Every pass has one post per user and is measured separately, so that fixed costs weigh the same for returning and active users. */
  async function perUser(passes: number, pass: () => Promise<number | void>): Promise<UnitCost> {
    const all: UnitCost[] = [];
    while (all.length < passes) {
      let seconds = 0;
      const cost = await cluster.measure(async () => (seconds = (await pass()) ?? 0));
      all.push({ ...cost, cpuSeconds: Math.max(cost.cpuSeconds, tickSeconds), seconds });
    }
    const mean = (key: keyof UnitCost) => all.reduce((sum, cost) => sum + cost[key], 0) / (passes * tokens.length);
    return {
      cpuSeconds: mean('cpuSeconds'),
      actorCpuSeconds: mean('actorCpuSeconds'),
      messages: mean('messages'),
      seconds: mean('seconds'),
    };
  }
  const returning = await perUser(1, () => post(testbed, cluster, tokens));
  const active = await perUser(activePosts, () => post(testbed, cluster, tokens));
  const further = tokens.flatMap((token, user) => Array<string>((user + 3 * round) % (furtherPostsMax + 1)).fill(token));
  await post(testbed, cluster, further);
  await cluster.settle();
  return { returning, active, eviction: await perUser(1, () => cluster.stopActors()) };
}

const quantities = {
  cpu: { unit: 'µs', of: ({ cpuSeconds }: UnitCost) => cpuSeconds * 1e6 },
  messages: { unit: 'messages', of: ({ messages }: UnitCost) => messages },
  rate: { unit: 'posts/s', of: ({ seconds }: UnitCost) => 1 / seconds },
};

function resultsOf(groups: ReturningSizes['groups'], visits: Readonly<Record<keyof typeof groups, readonly Visit[]>>): readonly Result[] {
  function compare(
    group: keyof typeof groups,
    step: 'returning' | 'eviction',
    quantity: keyof typeof quantities,
    about: Pick<RatioDescription, 'title' | 'target'>,
  ): Result {
    const { unit, of } = quantities[quantity];
    const inActors = (name: keyof Visit) => figure(median(visits[group].map((visit) => visit[name].actorCpuSeconds * 1e6)));
    return ratioResult(
      {
        ...about,
        scenario: 'returning',
        title: `${about.title} with ${groups[group].events.toLocaleString('en-US')} events vs. an active user's post`,
        unit,
        baselineDescription: "the same users' next posts",
        notes: quantity === 'cpu' ? [`the actor node used ${inActors(step)} µs, and ${inActors('active')} µs for the baseline`] : [],
      },
      visits[group].map((visit) => ({ subject: of(visit[step]), baseline: of(visit.active) })),
    );
  }
  const [cpu, messages] = [{ title: 'CPU of a return' }, { title: 'NATS messages of a return' }];
  return [
    compare('typical', 'returning', 'cpu', { ...cpu, target: atMost(3) }),
    compare('short', 'returning', 'cpu', cpu),
    compare('long', 'returning', 'cpu', cpu),
    ...(['typical', 'short', 'long'] as const).map((group) => compare(group, 'returning', 'messages', messages)),
    compare('typical', 'returning', 'rate', { title: 'throughput of returns' }),
    compare('typical', 'eviction', 'cpu', { title: 'CPU of an eviction' }),
    compare('typical', 'eviction', 'messages', { title: 'NATS messages of an eviction' }),
  ];
}
