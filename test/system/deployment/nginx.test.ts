import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { isNginxMissing, launchNginx, nginxSkipNote } from '../../support/nginx.ts';
import { register } from '../../support/graphql-client.ts';
import { readPage } from '../../support/page-links.ts';
import { download, formOf, sample, upload } from '../../support/images.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { importClient } from '../../support/import-client.ts';

// deploy/nginx.conf in a real nginx, changed only in its ports, its file paths and TLS.

const example = readPage('deploy/nginx.conf');

let system: WholeSystem;
beforeAll(async () => {
  if (!isNginxMissing) system = await startWholeSystem();
});
afterAll(() => system?.stop());
beforeEach(({ skip }) => skip(isNginxMissing, nginxSkipNote));

async function startNginx(site: string, upstreamPort = Number(new URL(system.urls[0]).port)) {
  const [folder, [port]] = [await tempDir('nginx'), await freePorts(1)];
  const local = site
    .replace('443 ssl', `127.0.0.1:${port}`)
    .replace(':8080', `:${upstreamPort}`)
    .replaceAll(/ssl_certificate.*/g, '');
  await launchNginx(folder, local);
  const url = `http://127.0.0.1:${port}`;
  await eventually(() => download(url).catch(() => false), 'nginx listens');
  const logs = async () => (await Promise.all(['starling.log', 'error.log'].map((name) => readFile(join(folder, name), 'utf8')))).join('');
  return { url, logs };
}

function withPathFromManual(): string {
  const hunks = /```diff\n(.*?)\n```/s.exec(readPage('docs/running/installation.md'))![1]!.split('\n\n');
  return hunks.reduce((site, hunk) => {
    const [removed, added] = [/(?<=^-).*/gm, /(?<=^\+).*/gm].map((lines) => hunk.match(lines)!.join('\n'));
    return site.replace(removed!, () => added!);
  }, example);
}

test.each([
  ['root', '', () => example],
  ['path', '/starling', withPathFromManual],
])('with Starling at a %s URL, nginx forwards large uploads and blocks the metrics', async (handle, path, site) => {
  const url = (await startNginx(site())).url + path;
  const { token } = await register(system.urls[0], `at_${handle}`);
  const image = Buffer.concat([sample('location.jpg'), Buffer.alloc(300_000)]);
  expect(await upload(url, token, formOf(image))).toMatchObject({ status: 200 });
  expect(await importClient(url, token).upload(Buffer.alloc(20 * 1024 ** 2))).toMatchObject({ status: 202 });
  // Starling asks for a server key, whereas nginx would have refused the size.
  expect(await download(`${url}/migrate`, { method: 'POST', body: Buffer.alloc(300_000) })).toMatchObject({ status: 401 });
  expect(await download(`${url}/about`)).toMatchObject({ status: 200 });
  expect(await download(`${url}/metrics`)).toMatchObject({ status: 404 });
});

test.each(['running', 'stopped'])('nginx logs no access token while Starling is %s', async (state) => {
  const { url, logs } = await startNginx(example, state === 'stopped' ? (await freePorts(1))[0] : undefined);
  await download(`${url}/api/v1/streaming/user?access_token=sa_secret`);
  await expect.poll(logs).toContain('GET /api/v1/streaming/user');
  expect(await logs()).not.toContain('sa_secret');
});
