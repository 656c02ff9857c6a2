import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { logFolder } from '../../../../src/platform/disk/data-directory.ts';
import { runCommand } from '../../../support/command-line.ts';
import { freshData } from '../../../support/fresh-data.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp, userClient } from '../../../support/user-client.ts';
import { readWholeLog } from '../../../support/whole-log.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { noPassword } from '../../../../src/network/identity/accounts/login-methods.ts';

test('a forced replay keeps what the lost commits took back, and the usernames that other servers know', async () => {
  const [data, saved] = [await freshData('lost-commits'), await tempDir('saved')];
  let system = await startWholeSystem({ data });
  let [ada] = await signUp(system.urls[0], 'ada', 'ben');
  const post = await ada.post('Regretted');
  await system.stop();
  await cp(join(data, logFolder), saved, { recursive: true });

  system = await startWholeSystem({ data });
  ada = userClient(system.urls[0], 'ada', ada.token);
  await signUp(system.urls[0], 'cat', 'dan');
  await ada.post('Lost');
  await ada.act('deletePost', `id: "${post.id}"`);
  for (const handle of ['ben', 'cat']) await ada.act('block', `handle: "${handle}"`);
  const { log, clock } = system.node;
  const [handle, idOf] = ['eve@remote.example' as AccountKey, (name: string) => userIdOf(name as AccountKey, log.namespace)];
  await log.append(userStreamOf(idOf(handle)), 'no-stream', {
    time: clock.now(),
    events: [
      { type: 'UserRegistered', handle, name: 'Eve', passwordHash: noPassword },
      { type: 'UserFollowed', followeeId: idOf('dan') },
    ],
  });
  await system.runOperation({ job: 'members-only', arguments: { enabled: true } }, quietOperation);
  await system.caughtUp();
  await system.stop();

  await rm(join(data, logFolder), { recursive: true });
  await cp(saved, join(data, logFolder), { recursive: true });
  for (const words of [['replay', '--force'], ['verify']]) expect(await runCommand([...words, '--data', data])).toBe(0);
  const { events } = await readWholeLog(data);
  expect(events('PostDeleted')).toContainEqual(expect.objectContaining({ postId: post.id }));
  expect(events('UserBlocked')).toMatchObject([{ blockedId: idOf('ben') }]);
  expect(events('MembersOnlyEnabled')).toHaveLength(1);
  expect(events('UserRegistered').map((event) => event.handle)).toEqual(['ada', 'ben', 'dan']);
});
