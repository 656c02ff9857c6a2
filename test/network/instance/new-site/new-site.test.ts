import { describe, expect, onTestFinished, test } from 'vitest';
import { startBalancer } from '../../../../src/operations/cluster/balancer.ts';
import { requestFrom, type Origin } from '../../../support/stranger.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

const serverKey = 'k'.repeat(64);
const otherMachine: Origin = { localAddress: '127.0.0.2' };
const operation = { signal: new AbortController().signal, report: () => undefined };
let count = 0;

async function start(options: Parameters<typeof startWholeSystem>[0] = {}): Promise<WholeSystem> {
  const system = await startWholeSystem({ firstStart: true, awaitsSetup: true, serverKeys: serverKey, ...options });
  onTestFinished(() => system.stop());
  return system;
}

async function tryAccess(origin: Origin, url: string, invitation = ''): Promise<{ reads: boolean; signUp: string }> {
  const ask = async (query: string) => JSON.parse((await requestFrom(origin, `${url}/graphql`, query)).body);
  const read = await ask('{ publicTimeline { edges { cursor } } }');
  const input = `{ handle: "guest${++count}", password: "correct horse", invitation: "${invitation}" }`;
  const { data } = await ask(`mutation { register(input: ${input}) { userErrors { code } } }`);
  return { reads: read.errors === undefined, signUp: data.register.userErrors[0]?.code ?? 'accepted' };
}

const admitted = { reads: true, signUp: 'accepted' };
const refused = { reads: false, signUp: 'site-not-set-up' };

describe('a site that nobody has set up', () => {
  test('admits only its own machine and the server key, even after it has users', { tags: 'journey' }, async () => {
    const system = await start();
    const [url] = system.urls;
    const [ada] = await signUp(url, 'ada');
    await ada.post('not for strangers');
    await system.caughtUp();
    expect(await tryAccess({}, url)).toEqual(admitted);
    expect(await tryAccess({ ...otherMachine, headers: { authorization: `Bearer ${serverKey}` } }, url)).toEqual(admitted);
    const proxied: Record<string, string>[] = [
      { 'x-forwarded-for': '192.0.2.7' },
      { host: 'club.example' },
      { origin: 'https://club.example' },
      { connection: 'upgrade' },
    ];
    for (const origin of [otherMachine, ...proxied.map((headers) => ({ headers }))]) expect(await tryAccess(origin, url)).toEqual(refused);
    expect((await requestFrom(otherMachine, `${url}/api/v1/timelines/public`)).status).toBe(401);
    expect((await requestFrom(otherMachine, `${url}/@ada`)).body).not.toContain('not for strangers');

    const balancer = await startBalancer({ host: '127.0.0.1', port: 0 }, [Number(new URL(url).port)]);
    onTestFinished(() => balancer.close());
    expect(await tryAccess(otherMachine, `http://127.0.0.1:${balancer.port}`)).toEqual(refused);
    expect(await tryAccess({}, `http://127.0.0.1:${balancer.port}`)).toEqual(admitted);

    await system.setRegistration('OPEN');
    await expect.poll(() => tryAccess(otherMachine, url)).toEqual(admitted);
  });

  test('counts nobody as local with a public URL, and accepts an invitation', async () => {
    const system = await start({ publicUrl: 'https://club.example' });
    const [url] = system.urls;
    expect(await tryAccess({}, url)).toEqual(refused);
    const { code } = (await system.runOperation({ job: 'create-invitation', arguments: {} }, operation)) as { code: string };
    expect(await tryAccess({}, url, code)).toEqual({ reads: false, signUp: 'accepted' });
  });

  test('is not published by closing its registration', async () => {
    const system = await start();
    await system.setRegistration('CLOSED');
    expect(await tryAccess(otherMachine, system.urls[0])).toEqual({ reads: false, signUp: 'registration-closed' });
    await system.runOperation({ job: 'members-only', arguments: { enabled: false } }, operation);
    await expect.poll(() => tryAccess(otherMachine, system.urls[0])).toEqual({ reads: true, signUp: 'registration-closed' });
  });
});

test('a site whose log is from an earlier release stays open', async () => {
  const system = await startWholeSystem({ livedIn: true, awaitsSetup: true, publicUrl: 'https://club.example' });
  onTestFinished(() => system.stop());
  expect(await tryAccess(otherMachine, system.urls[0])).toEqual(admitted);
});
