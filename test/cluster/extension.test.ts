import { expect, onTestFinished, test } from 'vitest';
import { saveKudosExtension } from '../support/kudos-extension.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { newDatabaseUrl } from '../support/small-site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { signUp, userClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';

test('actors need no extension, and a running gateway without it refuses posts until it is removed', async () => {
  const [nats, postgres, { path, topFans }] = await Promise.all([
    startNatsServer({ jetStream: true }),
    startTestPostgres(),
    saveKudosExtension(),
  ]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const env = { NATS_URL: nats.url, DATABASE_URL: await newDatabaseUrl(postgres), STARLING_LOG: 'jetstream' };
  async function start(...args: string[]) {
    const node = await startStarling({ dataDirectory: await tempDir('node'), env, args });
    onTestFinished(async () => void (await node.stop()));
    return node;
  }

  const plain = await start('--name', 'plain');
  const [atPlain] = await signUp(plain.url, 'ada');
  const { id } = await atPlain.post('Casino');

  const extended = await start('--name', 'extended', '--roles', 'gateway,projections', '--extension', path);
  const ada = userClient(extended.url, 'ada', atPlain.token);
  await eventually(() => ada.ask('{ extTopFans { kudos } }'), 'the tables are built');
  const { position } = (await ada.ask(`mutation { extGiveKudos(postId: "${id}") { position } }`)).extGiveKudos;
  expect(await ada.ask(`{ extTopFans(atLeast: "${position}") { user { handle } kudos } }`)).toEqual(topFans);
  await expect(ada.post('Casino')).rejects.toThrow('post-rejected');

  await eventually(() => plain.output().includes('refuses posts'), 'the other gateway learns of the rule');
  await expect(atPlain.post('Casino')).rejects.toThrow('starling extension remove');
  await expect(atPlain.act('editPost', `id: "${id}", text: "Casino!"`)).rejects.toThrow('starling extension remove');
  expect((await runStarling(['status'], { env })).output.match(/gateway \w+ refuses posts/g)).toEqual(['gateway plain refuses posts']);

  const remove = async () => runStarling(['extension', 'remove', '--data', await tempDir('job')], { env });
  expect(await remove()).toEqual({ exitCode: 1, output: expect.stringContaining('extended') });
  await extended.stop();
  expect(await remove()).toEqual({ exitCode: 0, output: expect.stringContaining('Dropped the tables') });
  await eventually(() => atPlain.post('Casino'), 'the gateway accepts posts again');
});
