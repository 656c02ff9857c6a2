import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createFreshData } from '../../support/fresh-data.ts';
import type { Json } from '../../support/federation/scripted-peer.ts';
import { freeOrigins, startFederatedSystem } from '../../support/federation/system.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { startWholeSystem } from '../../support/whole-system.ts';

test('a key that passed to another account before the site federated is the address of that account', async () => {
  const data = await createFreshData(join(await tempDir('renames'), 'data'));
  const before = await startWholeSystem({ data });
  const [admin, ann, bea] = await signUp(before.urls[0], 'admin', 'ann', 'bea');
  const options = { signal: new AbortController().signal, report: () => undefined };
  await before.runOperation({ job: 'set-operator', arguments: { handle: 'admin' } }, options);
  const annId = (await ann.ask('{ viewer { id } }')).viewer.id;
  expect(await admin.act('changeHandle', `user: "${bea.handle}", handle: "ann", takeOver: true`)).toBeUndefined();
  await before.stop();

  const system = await startFederatedSystem(await freeOrigins(1), { data });
  onTestFinished(() => system.stop());
  const { origin, host } = system;
  const get = async (path: string) =>
    (await fetch(origin + path, { headers: { accept: 'application/activity+json' } })).json() as Promise<Json>;
  async function expectAddresses(names: Record<string, string>): Promise<void> {
    await system.caughtUp();
    for (const [key, name] of Object.entries(names)) {
      expect((await get(`/users/${key}`))['preferredUsername']).toBe(name);
      const { subject, links } = await get(`/.well-known/webfinger?resource=acct:${name}@${host}`);
      expect([subject, links.find(({ rel }: Json) => rel === 'self').href]).toEqual([`acct:${name}@${host}`, `${origin}/users/${key}`]);
    }
  }
  const give = async (handle: string) =>
    expect(
      await userClient(origin, 'admin', admin.token).act('changeHandle', `user: "${annId}", handle: "${handle}", takeOver: true`),
    ).toBeUndefined();

  await expectAddresses({ ann: annId, bea: 'ann' });
  await give('ann');
  await expectAddresses({ ann: annId, bea: 'ann' });
  await give('anna');
  await expectAddresses({ ann: 'anna', bea: 'ann' });
});
