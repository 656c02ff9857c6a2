import { expect, test } from 'vitest';
import { readConfig } from '../../../../src/config/config.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { startRateLimiter } from '../../../../src/network/instance/rate-limits/limiter.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { decider } from '../../../../src/network/commands.ts';

const hourMs = 3_600_000;

/** Simulates a new account. `flood` sends 500 follows, and returns how many were accepted. */
function account(flags: Parameters<typeof readConfig>[0], address: string) {
  const clock = createManualClock();
  const transport = { publish: () => undefined, subscribe: async () => async () => undefined } as never;
  const { gate } = startRateLimiter(
    { decider, transport, space: 'test', clock, random: seededRandom(1), logger: silentLogger },
    readConfig(flags, {}),
  );
  const row = { createdAt: clock.now() };
  const context = {
    viewerId: 'ada',
    clientInfo: { address, isLocal: /127\.0\.0\.1$|^::1$/.test(address) },
    services: { database: { query: async () => [] } },
    loaders: { users: { load: async () => row } },
  } as never;
  const send = async (command: object) => ({ accepted: !('overRate' in command), rejection: 'too-fast' }) as never;
  async function flood(): Promise<number> {
    const all = await Promise.allSettled(Array.from({ length: 500 }, async () => gate?.(context, { type: 'FollowUser' } as never, send)));
    return all.filter(({ status }) => status === 'fulfilled').length;
  }
  return { clock, flood };
}

test('a rate limit applies per hour, and is higher once the account is no longer new', async () => {
  const { clock, flood } = account({}, '192.0.2.1');
  for (const [hours, accepted] of [
    [0.5, 100],
    [0.75, 0],
    [0.25, 100],
    [72, 400],
  ] as const) {
    await clock.advance(hours * hourMs);
    expect(await flood()).toBe(accepted);
  }
});

test.each([
  [{}, '127.0.0.1', 500],
  [{ publicUrl: 'https://example.org' }, '127.0.0.1', 100],
  [{ rates: 'on' }, '::1', 100],
  [{ rates: 'follows=7' }, '::1', 7],
  [{ rates: 'follows=9/2, new-days=0' }, '::1', 9],
  [{ rates: 'off' }, '192.0.2.1', 500],
])('with %j, a client at %s has %i follows accepted', async (flags, address, accepted) => {
  expect(await account(flags, address).flood()).toBe(accepted);
});

test.each(['likes=3', 'posts=0', 'posts=5/9', 'posts', 'constructor=1'])('--rates %s is rejected', (rates) => {
  expect(() => readConfig({ rates }, {})).toThrow(`--rates: "${rates}"`);
});

test.each([
  ['posts=5', [1_200, 120]],
  ['posts=3000/600', [12_000, 1_200]],
  ['posts=3000,uploads=9', [9, 9]],
])('--rates %s allows %j uploads', (rates, uploads) => {
  expect(readConfig({ rates }, {}).rates).toMatchObject({ perHour: { uploads } });
});
