import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../../support/command-line.ts';
import { createSessionTable } from '../../../../src/gateway/sessions/session-table.ts';
import { limits } from '../../../../src/config/limits.ts';
import { postgresFolder } from '../../../../src/platform/disk/data-directory.ts';
import { freshData } from '../../../support/fresh-data.ts';
import { gql, register } from '../../../support/graphql-client.ts';
import { quietOperation } from '../../../support/moderated-site.ts';
import { createUserToken, ensureUser, serverKey } from '../../../support/server-api.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';

test('a user token keeps its restrictions and its lifetime through a restore, a new key and a new role', async () => {
  const folder = await tempDir('tokens');
  const [file, data] = [join(folder, 'backup'), join(folder, 'restored')];
  const { token, expiresAt } = await createBackup(file);
  expect(await runCommand(['restore', file, '--data', data, '--log-level', 'warn'])).toBe(0);
  await rename(join(await freshData('empty'), postgresFolder), join(data, postgresFolder));
  const newKey = 'the-key-that-replaces-the-other-one';
  const system = await startWholeSystem({ data, serverKeys: newKey });
  onTestFinished(() => system.stop());
  await system.caughtUp();
  await system.runOperation({ job: 'set-operator', arguments: { handle: 'ada' } }, quietOperation);
  const [url] = system.urls;

  await expect(ensureUser(url, '42')).rejects.toThrow('retired');
  expect(await gql(url, '{ userByExternalId(externalId: 42) { handle } }', {}, newKey)).toEqual({ userByExternalId: { handle: 'ada' } });
  const ada = userClient(url, 'ada', token);
  expect(await ada.ask('{ viewerRole }')).toEqual({ viewerRole: 'OPERATOR' });
  await expect(ada.act('deleteAccount')).rejects.toThrow('FORBIDDEN');
  await expect(ada.act('setModerator', 'handle: "ben", moderator: true')).rejects.toThrow('FORBIDDEN');
  await expect(ada.ask('mutation { setMembersOnly(enabled: true) { userErrors { code } } }')).rejects.toThrow(
    'A user token cannot administer',
  );

  // The cleanup deletes the token as soon as it expires, but retains an expired login.
  const { database } = system.node.readSide!;
  const remaining: number[] = [];
  for (const offsetMs of [-1, 0, limits.sessionMs]) {
    await createSessionTable(database).deleteShortLived(Date.parse(expiresAt) + offsetMs, limits.userTokenMsMax);
    remaining.push((await database.query({ text: 'select from starling.sessions' })).length);
  }
  expect(remaining).toEqual([2, 1, 1]);
});

async function createBackup(file: string): Promise<{ token: string; expiresAt: string }> {
  const system = await startWholeSystem({ serverKeys: serverKey });
  try {
    const [url] = system.urls;
    await register(url, 'ben');
    await ensureUser(url, '42', { handle: 'ada' });
    const token = await createUserToken(url, '42');
    await system.runOperation({ job: 'backup', arguments: { file } }, quietOperation);
    return token;
  } finally {
    await system.stop();
  }
}
