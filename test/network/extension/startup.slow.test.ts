import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LogUnavailable, type EventLog } from '../../../src/events/event-log.ts';
import { startStarling } from '../../../src/cli/embed.ts';
import { compilation } from '../../../src/gateway/graphql/compiled-operations.ts';
import { loadExtension } from '../../../src/network/extension/module/load.ts';
import { requirement } from '../../../src/network/extension/rule/requirement.ts';
import { createFreshData } from '../../support/fresh-data.ts';
import { gql } from '../../support/graphql-client.ts';
import { serverKey } from '../../support/server-api.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp } from '../../support/user-client.ts';
import { startWholeSystem } from '../../support/whole-system.ts';
import { probePath } from './probe-system.ts';
import { jobs } from '../../../src/network/extension/jobs.ts';
import { startJobs } from '../../../src/node/start-jobs.ts';
import { createShutdownStack } from '../../../src/node/shutdown-stack.ts';
import { readConfig } from '../../../src/config/config.ts';

const rule = 'beforePost: () => "No."';
const newData = async (): Promise<string> => createFreshData(join(await tempDir(), 'data'));

async function saveModule(name: string, properties = ''): Promise<string> {
  const path = join(await tempDir(), `${name}.mjs`);
  await writeFile(path, `export default { apiVersion: 1, name: '${name}', version: 1, ${properties} };`);
  return path;
}

async function tryPosting(url: string, handle: string): Promise<string> {
  const [user] = await signUp(url, handle);
  return user.post('Hello').then(() => 'accepted', String);
}

test('an extension is required only while it has a rule, and another extension cannot replace it', async () => {
  const data = await newData();
  const invalid = await saveModule('invalid', `${rule}, typeDefs: 'type A'`);
  await expect(startStarling({ data, extension: invalid })).rejects.toMatchObject({ code: 'CONFIG_INVALID' });
  const starts = [
    [await saveModule('shop', rule), 'post-rejected'],
    [await saveModule('other', rule), 'without the extension “shop”'],
    [await saveModule('shop'), 'accepted'],
    [undefined, 'accepted'],
  ] as const;
  for (const [index, [extension, outcome]] of starts.entries()) {
    const starling = await startStarling({ data, extension, logLevel: 'silent' });
    expect(await tryPosting(starling.url, `user${index}`).finally(() => starling.stop())).toContain(outcome);
  }
});

test('two instances in one process can have different extensions', async () => {
  async function start(name: string, field: string, more = ''): Promise<string> {
    const api = `typeDefs: 'extend type Query { ${field}: String }', resolvers: { Query: { ${field}: () => '${name}' } }`;
    const starling = await startStarling({ data: await newData(), extension: await saveModule(name, `${api}, ${more}`) });
    onTestFinished(() => starling.stop());
    return starling.url;
  }
  const [shop, club] = [await start('shop', 'extShop', rule), await start('club', 'extClub')];
  expect([await gql(shop, '{ extShop }'), await gql(club, '{ extClub }')]).toEqual([{ extShop: 'shop' }, { extClub: 'club' }]);
  await expect(gql(club, '{ extShop }')).rejects.toThrow('Cannot query field');
  expect([await tryPosting(shop, 'ada'), await tryPosting(club, 'ada')]).toEqual(['Error: post-rejected', 'accepted']);
});

test('the requirement is recorded once the log is available', async () => {
  const system = await startWholeSystem();
  onTestFinished(() => system.stop());
  const { node } = system;
  let isAvailable = false;
  const append: EventLog['append'] = (...args) =>
    isAvailable ? node.log.append(...args) : Promise.reject(new LogUnavailable('no leader'));
  const systemStreams = { ...system.services.systemStreams, log: { ...node.log, append } };
  const extension = await loadExtension(await saveModule('shop', rule));
  const stack = createShutdownStack(node.logger);
  onTestFinished(() => stack.stop());
  await startJobs(await jobs({ ...system.services, systemStreams, extension }, readConfig({}, {}, false)), node, stack);
  expect(await requirement.read(node.log)).toMatchObject({ value: null });
  isAvailable = true;
  await expect.poll(() => requirement.read(node.log)).toMatchObject({ value: 'shop' });
});

test('--backend-only closes the fields of an extension to anonymous clients', async () => {
  const system = await startWholeSystem({ extension: probePath, backendOnly: 'true', serverKeys: serverKey });
  onTestFinished(() => system.stop());
  for (let round = 0; round <= compilation.after; round++) {
    await expect(gql(system.urls[0], '{ extInt }')).rejects.toThrow('UNAUTHENTICATED');
    expect(await gql(system.urls[0], '{ extInt }', {}, serverKey)).toEqual({ extInt: null });
  }
});
