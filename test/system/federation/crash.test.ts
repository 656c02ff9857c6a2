import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { summarize } from '../../support/federation/deliveries.ts';
import { repliesTo } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type Json } from '../../support/federation/scripted-peer.ts';
import { federationArgs, freeOrigins } from '../../support/federation/system.ts';
import { freshData } from '../../support/fresh-data.ts';
import { endOrphans, startStarling } from '../../support/starling-process.ts';
import { signUp } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';

test('kill -9 loses no delivery, acknowledged activity or imported follow', async () => {
  const [peer, origin, dataDirectory] = [await startScriptedPeer(), (await freeOrigins(1))[0]!, await freshData('crash')];
  const listed = await startScriptedPeer();
  const start = () => startStarling({ dataDirectory, args: federationArgs(origin, [peer.origin, listed.origin]) });
  let server = await start();
  onTestFinished(async () => {
    await server.stop();
    await endOrphans(dataDirectory);
    for (const each of [peer, listed]) each.stop();
  });
  const [[ada], bob] = [await signUp(origin, 'ada'), peer.user('bob')];
  await bob.send({ origin }, 'Follow', `${origin}/users/ada`);
  await eventually(() => peer.received.pop(), 'the follow is accepted');

  let interrupted: Promise<unknown> | undefined;
  peer.intercept = (request) => request.method === 'POST' && Boolean((interrupted = json(request)));
  const first = await ada.post('Being sent');
  await ada.post('Queued');
  const { id, object } = (await eventually(() => interrupted, 'a delivery is in progress')) as Json;
  const reply = bob.note('Acknowledged', { inReplyTo: object.id, ...mentioning(`${origin}/users/ada`) });
  const accounts = ['cy', 'dee', 'eve'].map((name) => `{ address: "${listed.user(name).handle}" }`);
  listed.intercept = () => true;
  await ada.act('importAccountList', `kind: FOLLOWS, accounts: [${accounts.join()}]`);
  await Promise.all([bob.send({ origin }, 'Create', reply), ada.post('Only in the log')]);
  await server.kill();
  await endOrphans(dataDirectory);

  peer.intercept = listed.intercept = undefined;
  server = await start();
  await expect
    .poll(() => peer.received.map(summarize), { timeout: 60_000 })
    .toEqual(['Create Being sent', 'Create Queued', 'Create Only in the log']);
  expect(peer.received[0]!['id'], 'the receiver can recognize a repeated delivery').toBe(id);
  expect(await repliesTo(ada, first.id)).toMatchObject([{ text: 'Acknowledged' }]);
  await expect.poll(() => listed.received.map(summarize), { timeout: 90_000 }).toEqual(['Follow', 'Follow', 'Follow']);
});
