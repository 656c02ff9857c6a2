import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { usersPerBatch } from '../../src/network/content/default-channels/enroll.ts';
import { noPassword } from '../../src/network/identity/accounts/login-methods.ts';
import { directWrites } from '../support/direct-writes.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql } from '../support/graphql-client.ts';
import { serverKey } from '../support/server-api.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { startWholeSystem } from '../support/whole-system.ts';

const total = 10 * usersPerBatch;

test('the existing members are added to a default channel although the server is killed midway', async () => {
  const dataDirectory = await createFreshData(join(await tempDir('default-channels'), 'data'));
  const system = await startWholeSystem({ data: dataDirectory });
  const { send } = directWrites(system.node);
  for (let first = 0; first < total; first += usersPerBatch) {
    const handles = Array.from({ length: usersPerBatch }, (_, at) => `user${first + at}`);
    await Promise.all(handles.map((handle) => send(handle, { type: 'RegisterUser', handle, name: handle, passwordHash: noPassword })));
  }
  await system.stop();

  const start = () => startStarling({ dataDirectory, env: { STARLING_SERVER_KEYS: serverKey } });
  let node = await start();
  onTestFinished(async () => {
    await node.kill();
    await endOrphans(dataDirectory);
  });
  const ask = async (document: string) => (await gql(node.url, document, {}, serverKey)).it;
  const { id } = (await ask('mutation { it: createChannel(input: { name: "News", access: OPEN }) { channel { id } } }')).channel;
  const act = async (mutation: string, input = '') =>
    expect(await ask(`mutation { it: ${mutation}(input: { id: "${id}" ${input} }) { userErrors { code } } }`)).toEqual({ userErrors: [] });
  const read = () => ask(`{ it: channel(id: "${id}") { memberCount enrollment { processed isFinished } } }`);
  await act('setDefaultChannel', 'isDefault: true');
  await act('addExistingMembers');
  await eventually(async () => (await read()).enrollment.processed > 0, 'the first batch is done', 60_000, 10);
  await node.kill();

  node = await start();
  expect((await read()).enrollment.isFinished).toBe(false);
  await act('setChannelRole', 'user: "user0" role: NONE');
  await eventually(async () => (await read()).enrollment.isFinished, 'all batches are done', 120_000);
  await expect.poll(read, { timeout: 30_000 }).toEqual({ memberCount: total - 1, enrollment: { processed: total, isFinished: true } });
}, 240_000);
