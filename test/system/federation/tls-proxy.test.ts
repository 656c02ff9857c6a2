import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request as requestOverTls } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { createCertificates } from '../../support/certificates.ts';
import { fedifySkipNote, isFedifyMissing, vocab } from '../../support/federation/fedify-library.ts';
import { startFedify } from '../../support/federation/fedify.ts';
import { arrivesAtHome } from '../../support/federation/reads.ts';
import { isNginxMissing, launchNginx, nginxSkipNote } from '../../support/nginx.ts';
import { readPage } from '../../support/page-links.ts';
import { startStarling, runStarling } from '../../support/starling-process.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';

/** Fedify uses the global `fetch`, which cannot be given a certificate authority after Node has started. */
function trustInFetch(ca: Buffer): void {
  const plainFetch = fetch;
  vi.stubGlobal('fetch', async (...args: Parameters<typeof fetch>) => {
    const request = new Request(...args);
    if (!request.url.startsWith('https://localhost:')) return plainFetch(request);
    const [options, body] = [
      { ca, agent: false, method: request.method, headers: Object.fromEntries(request.headers) },
      await request.text(),
    ];
    const [response] = (await once(requestOverTls(request.url, options).end(body), 'response')) as [IncomingMessage];
    return new Response(await buffer(response), { status: response.statusCode!, headers: response.headers as Record<string, string> });
  });
}

/** Starling runs behind deploy/nginx.conf, and the same nginx terminates TLS for Fedify. */
async function startBehindProxy() {
  const folder = await tempDir('nginx');
  const { ca, server } = await createCertificates(folder);
  const [ownPort, peerPort, fedifyPort] = await freePorts(3);
  const [origin, peerOrigin] = [`https://localhost:${ownPort}`, `https://localhost:${peerPort}`];
  const dataDirectory = await tempDir('data');
  const starling = await startStarling({
    dataDirectory,
    args: ['--federation', '--public-url', origin, '--federation-origins', peerOrigin],
    env: { NODE_EXTRA_CA_CERTS: ca, STARLING_TRUST_PROXY: '127.0.0.1' },
  });
  onTestFinished(async () => void (await starling.stop()));
  const fedify = await startFedify(peerOrigin, { peer: origin, port: fedifyPort! });
  onTestFinished(() => fedify.stop());

  const site = readPage('deploy/nginx.conf')
    .replace('443 ssl', `127.0.0.1:${ownPort} ssl`)
    .replace(':8080', `:${new URL(starling.url).port}`)
    .replaceAll(/ssl_certificate.*/g, '');
  await launchNginx(
    folder,
    `ssl_certificate ${server.cert}; ssl_certificate_key ${server.key};
    ${site}
    server { listen 127.0.0.1:${peerPort} ssl; location / { proxy_pass http://127.0.0.1:${fedifyPort}; proxy_set_header Host $http_host; } }`,
  );
  trustInFetch(await readFile(ca));
  await eventually(() => fetch(`${origin}/actor`).catch(() => false), 'nginx listens');
  return { origin, fedify, dataDirectory, directUrl: starling.url };
}

test('through a TLS proxy, ada talks with a server that requires signed GETs', async ({ skip }) => {
  skip(isNginxMissing, nginxSkipNote);
  skip(isFedifyMissing, fedifySkipNote);
  const { origin, fedify, dataDirectory, directUrl } = await startBehindProxy();
  const [[ada], adaUri] = [await signUp(directUrl, 'ada'), `${origin}/users/ada`];
  const unsigned = async (url: URL | string) => (await fetch(url, { headers: { accept: 'application/activity+json' } })).status;
  expect(await unsigned(fedify.uri)).toBe(401);
  expect(await runStarling(['federation', 'check', fedify.handle, '--data', dataDirectory])).toMatchObject({
    exitCode: 0,
    output: expect.stringContaining('has a valid certificate'),
  });

  const { resolve } = await ada.ask(`{ resolve(text: "${fedify.handle}") { user { name } } }`);
  expect(resolve.user).toEqual({ name: 'Fay' });
  expect(await ada.act('follow', `handle: "${fedify.handle}"`)).toBeUndefined();
  await fedify.take(vocab.Follow);
  await fedify.send(adaUri, new vocab.Follow({ ...fedify.own(), object: new URL(adaUri) }));
  await fedify.take(vocab.Accept);

  // The activity has only the id of its post, so Starling must fetch it.
  const note = fedify.serve((own) => new vocab.Note({ ...own, content: 'A kingfisher', to: vocab.PUBLIC_COLLECTION }));
  expect(await unsigned(note.id)).toBe(401);
  await fedify.send(adaUri, new vocab.Announce({ ...fedify.own(), object: note.id, to: vocab.PUBLIC_COLLECTION }));
  await arrivesAtHome(ada, 'A kingfisher');

  const postUri = `${origin}/objects/${(await ada.post('For followers', { visibility: 'FOLLOWERS' })).id}`;
  await fedify.take(vocab.Create, postUri);
  expect(await unsigned(postUri)).toBe(404);
  expect((await fedify.context.documentLoader(postUri)).document).toMatchObject({ content: '<p>For followers</p>' });
});
