import { expect, onTestFinished, test } from 'vitest';
import { relatedHandles, repliesTo, threadTexts } from '../../support/federation/reads.ts';
import { hasSnac, startSnac } from '../../support/federation/snac.ts';
import { freeOrigins, startFederatedSystem } from '../../support/federation/system.ts';
import { signUp, userClient } from '../../support/user-client.ts';

const patiently = { timeout: 45_000, interval: 200 };

test.skipIf(!hasSnac)('a third server finds the reply in a conversation with snac2, and notices its deletion', async () => {
  const [homeOrigin = '', thirdOrigin = '', snacOrigin = ''] = await freeOrigins(3);
  const [home, third, snac] = await Promise.all([
    startFederatedSystem([thirdOrigin, snacOrigin], { publicUrl: homeOrigin, secondGateway: true }),
    startFederatedSystem([homeOrigin, snacOrigin], { publicUrl: thirdOrigin, secondGateway: true }),
    startSnac(snacOrigin),
  ]);
  for (const server of [home, third, snac]) onTestFinished(() => server.stop());
  const [[ada], [cy]] = [await signUp(homeOrigin, 'ada'), await signUp(thirdOrigin, 'cy')];
  await snac.command('follow', `${homeOrigin}/users/ada`);
  // snac2 sends no Delete to a user whom the post only replies to.
  await ada.act('follow', `handle: "${snac.handle}"`);
  for (const list of ['followers', 'following'] as const)
    await expect.poll(() => relatedHandles(ada, list), patiently).toEqual([snac.handle]);
  const post = await ada.post('A heron');
  const reply = await snac.api('POST', 'statuses', {
    status: 'Surely not',
    in_reply_to_id: (await snac.shows('A heron'))['id'],
    visibility: 'public',
  });
  await expect.poll(() => repliesTo(ada, post.id), patiently).toHaveLength(1);

  const { id } = (await cy.ask(`{ resolve(text: "${post.url}") { post { id } } }`)).resolve.post;
  await expect.poll(() => threadTexts(cy, id), patiently).toEqual(['Surely not']);

  await snac.api('DELETE', `statuses/${reply.id}`);
  await expect.poll(() => repliesTo(ada, post.id), patiently).toEqual([]);
  // Each gateway refreshes a thread only every few minutes.
  const onSecondGateway = userClient(third.urls[1], cy.handle, cy.token);
  await expect.poll(() => threadTexts(onSecondGateway, id), patiently).toEqual([]);
});
