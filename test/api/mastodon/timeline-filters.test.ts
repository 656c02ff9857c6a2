import { afterAll, beforeAll, expect, test } from 'vitest';
import { joinWithApp, type AppUser } from '../../support/app-users.ts';
import { directWrites } from '../../support/direct-writes.ts';
import { freeOrigins, startFederatedSystem, type FederatedSystem } from '../../support/federation/system.ts';
import type { AnyData } from '../../support/graphql-client.ts';

const bob = 'bob@remote.example';

let system: FederatedSystem;
let ada: AppUser;

const namesIn = (statuses: readonly AnyData[]): string[] => statuses.map(({ content }) => /[A-Z]\w+/.exec(content)![0]);

beforeAll(async () => {
  const [origin] = await freeOrigins(1);
  system = await startFederatedSystem([origin!], { publicUrl: origin! });
  ada = await joinWithApp(system.origin, 'ada');
  const { addRemoteUser, post } = directWrites(system.node);
  await addRemoteUser('bob');
  await post('ada', { text: 'Imported #birds', hasMedia: true, historyAt: 1 });
  await post('ada', { text: 'Both #birds #sea', hasMedia: true });
  await post(bob, { text: 'Far #Birds #sea' });
  // These fill more than one search window of each hashtag.
  await Promise.all(Array.from({ length: 220 }, (_, index) => post(bob, { text: `Filler #noise ${index % 2 ? '#birds' : '#sea'}` })));
  await post(bob, { text: 'Photo #sea', hasMedia: true });
  await post('ada', { text: 'Unlisted #birds', hasMedia: true, details: { visibility: 'unlisted' } });
  await ada.put(`statuses/${(await ada.say('Edited #old')).id}`, { status: 'Edited #birds #sea' });
  await system.caughtUp();
});
afterAll(() => system.stop());

test.each([
  ['timelines/public?only_media=true', 'Photo Both'],
  ['timelines/public?only_media=true&local=true', 'Both'],
  ['timelines/public?only_media=true&remote=true', 'Photo'],
  ['timelines/tag/birds?local=true', 'Edited Both'],
  ['timelines/tag/birds?any[]=sea&only_media=true', 'Photo Both'],
  ['timelines/tag/birds?all[]=sea', 'Edited Far Both'],
  ['timelines/tag/birds?all[]=sea&remote=true', 'Far'],
  ['timelines/tag/birds?any[]=sea&none[]=noise&none[]=not-a-tag', 'Edited Photo Far Both'],
  ['timelines/tag/birds?all[]=not-a-tag', ''],
  ['timelines/tag/old?any[]=unused', ''],
  ['accounts/ADA/statuses?only_media=true', 'Unlisted Both Imported'],
  ['accounts/ADA/statuses?tagged=BIRDS', 'Edited Unlisted Both Imported'],
  ['accounts/ADA/statuses?tagged=sea&only_media=true', 'Both'],
  ['accounts/ADA/statuses?tagged=old', ''],
])('%s lists the same posts in both directions', async (pattern, names) => {
  const path = `${pattern.replace('ADA', ada.id)}&limit=2`;
  expect(namesIn(await ada.all(path)).join(' ')).toBe(names);
  expect(namesIn(await ada.all(`${path}&min_id=0`, 'prev')).join(' ')).toBe(names);
});
