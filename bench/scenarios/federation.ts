import { gql } from '../../test/support/graphql-client.ts';
import { createPost, expected } from '../documents.ts';
import { withCost, withMemory } from '../erasure/probes.ts';
import { deliverAll, signActivity, startRemoteServers } from '../federation/remote-servers.ts';
import { startFederatedSite, type FederatedSite } from '../federation/site.ts';
import { atMost, spreadOf, type Result } from '../harness.ts';
import { httpSide } from '../measure/http-side.ts';
import { withLogCheck } from '../measure/log-check.ts';
import { comparisonResult } from '../measure/results.ts';
import { cpuMicrosOf, measureSides, type Side } from '../measure/sides.ts';
import type { Testbed } from '../testbed.ts';

const scenario = 'federation';
/** Signing during a round would slow the load, so a round has a fixed number of posts. */
const postsPerRoundMs = 1.5;

/** Measures the delivery of a post to many servers, and the cost of a post from another server. */
export async function* measureFederation(testbed: Testbed): AsyncGenerator<Result> {
  const { hosts, followers } = testbed.sizes.federation;
  const remote = await startRemoteServers(hosts, followers);
  let site: FederatedSite | undefined;
  try {
    site = await startFederatedSite(testbed, remote);
    yield* await measureDelivery(testbed, site);
    yield await measureIncoming(testbed, site);
  } finally {
    await site?.system.stop();
    for (const peer of remote.peers) peer.stop();
  }
}

async function measureDelivery(testbed: Testbed, { system, origin, peers, users, celebrity }: FederatedSite): Promise<Result[]> {
  async function deliver(visibility: string): Promise<{ requestsMax: number }> {
    for (const { requests, received } of peers) requests.length = received.length = 0;
    await gql(origin, `mutation { createPost(input: { text: "Hello", visibility: ${visibility} }) { position } }`, {}, celebrity.token);
    await system.caughtUp();
    const missed = peers.filter(({ received }) => !received.some(({ type }) => type === 'Create'));
    if (missed.length > 0) throw new Error(`${missed.length} servers did not receive the post`);
    return { requestsMax: Math.max(...peers.map(({ requests }) => requests.length)) };
  }

  async function repeat(visibility: string) {
    const rounds = [];
    while (rounds.length < testbed.sizes.jobRounds) rounds.push(await withMemory(system.pid, () => withCost(() => deliver(visibility))));
    return rounds;
  }

  testbed.progress('federation: delivering');
  const [open, restricted] = [await repeat('PUBLIC'), await repeat('FOLLOWERS')];
  const all = [...open, ...restricted];
  const row = (title: string, unit: string, rounds: typeof all, figure: keyof (typeof all)[number]): Result => ({
    scenario,
    title,
    unit,
    measured: spreadOf(rounds.map((round) => round[figure])),
    notes: [],
  });
  const audience = `${users.length.toLocaleString('en-US')} followers on ${peers.length.toLocaleString('en-US')} servers`;
  return [
    { ...row(`most requests per server for a post to ${audience}`, 'requests', all, 'requestsMax'), target: atMost(1) },
    row('time to deliver that post', 's', open, 'seconds'),
    row('the same for a followers-only post', 's', restricted, 'seconds'),
    row('peak added memory during the delivery', 'MB', all, 'addedMb'),
  ];
}

async function measureIncoming(testbed: Testbed, site: FederatedSite): Promise<Result> {
  const { system, tokens } = site;
  testbed.progress('federation: incoming posts');
  const measured = await measureSides(testbed.sizes.longSchedule, {
    baseline: httpSide(testbed, system, { tokens, bodies: testbed.texts.map(createPost), expect: expected.mutation }),
    subject: withLogCheck(system, incomingSide(testbed, site)),
  });
  const about = { scenario, title: 'CPU per incoming post', unit: 'µs CPU', target: atMost(3) };
  return comparisonResult({ ...about, baselineDescription: 'a local post on the same system' }, measured, cpuMicrosOf);
}

function incomingSide({ texts, sizes }: Testbed, { system, origin, peers, users }: FederatedSite): Side {
  let count = 0;
  return {
    server: system,
    async run(forMs) {
      const activities = Array.from({ length: Math.ceil(forMs * postsPerRoundMs) }, () => {
        const [author, text] = [users[++count % peers.length]!, texts[count % texts.length]!];
        return signActivity(origin, author, 'Create', author.note(`<p>${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</p>`));
      });
      const startedAt = performance.now();
      await deliverAll(origin, activities, sizes.connections);
      return { operations: activities.length, seconds: (performance.now() - startedAt) / 1_000 };
    },
  };
}
