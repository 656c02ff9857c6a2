import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { freshData } from '../support/fresh-data.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { readPage } from '../support/page-links.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { fillSmallSite, newDatabaseUrl, siteKeyOf, wholeSmallSite } from '../support/small-site.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import type { StarlingOptions } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';

const manual = /^## Move a site into a cluster$(.*?)^## /ms.exec(readPage('docs/running/cluster.md'))![1]!;

async function start(options: StarlingOptions) {
  const node = await startStarling(options);
  onTestFinished(async () => void (await node.stop()));
  return node;
}

test('the commands in the manual move a whole system into a cluster and back', { timeout: 240_000 }, async () => {
  const [data, folder, nats, postgres] = await Promise.all([freshData('move'), tempDir('move'), startNatsCluster(), startTestPostgres()]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const source = await start({ dataDirectory: data });
  const site = await fillSmallSite(source.url, data);

  const env = {
    NATS_URL: nats.urls.join(),
    DATABASE_URL: await newDatabaseUrl(postgres),
    STARLING_MEDIA: join(folder, 'media'),
    STARLING_SITE_KEY: (await siteKeyOf(data)).trim(),
  };
  expect(manual.match(/(?<=^export )\w+/gm)).toEqual(Object.keys(env));
  const back = join(folder, 'back');
  const paths: Record<string, string> = { './data': data, './data-new': back };
  const commands = manual.match(/(?<=(?:^|`)starling )[^`\n]+/gm)!.map((line) => line.split(' ').map((word) => paths[word] ?? word));
  const [copy = [], startNode = [], verify = [], copyBack = []] = commands;
  async function succeed(args: readonly string[]): Promise<string> {
    const { exitCode, output } = await runStarling(args, { env });
    expect(exitCode, output).toBe(0);
    expect(output).not.toContain('NOT COPIED');
    return output;
  }

  // Earlier manuals set only NATS_URL.
  expect(await runStarling(copy, { env: { NATS_URL: env.NATS_URL } })).toMatchObject({
    exitCode: 0,
    output: expect.stringMatching(/NOT COPIED: the tables.*DATABASE_URL.*\nNOT COPIED: 5 images.*\nNOT COPIED: the site key/),
  });
  expect(await succeed(copy)).toContain('Copied 5 images');
  await succeed(['invitation', 'end', site.invitation, '--data', data]);
  const expected = { ...wholeSmallSite, invitationValid: false };
  await source.stop();
  expect(await succeed(copy)).toContain('Copied 0 images');

  const node = await start({ dataDirectory: join(folder, 'node'), args: startNode.slice(1), env });
  expect(await site.inspect(node.url)).toEqual(expected);
  expect(await succeed(verify)).toContain('10 files compared');
  expect(await succeed(['status', '--space', 'moved', '--data', join(folder, 'node')])).toContain('all is well');
  expect((await runStarling(['verify', '--data', join(folder, 'node')])).output).toContain(
    'use the same --log, --space, NATS_URL and DATABASE_URL',
  );
  const again = await runStarling(['log', 'copy', data, 'jetstream:again'], { env });
  expect(again.output).toMatch(/NOT COPIED: the tables.*Nodes have already used DATABASE_URL/);
  await node.stop();

  await succeed(copyBack);
  expect(await site.inspect((await start({ dataDirectory: back })).url)).toEqual(expected);
  expect(await siteKeyOf(back)).toBe(await siteKeyOf(data));
});
