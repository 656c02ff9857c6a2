import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../support/command-line.ts';
import { findObject } from '../../../src/network/federation/stores/objects/queries.ts';
import type { OperationName } from '../../../src/operations/control/protocol.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { readPost } from '../../support/federation/reads.ts';
import { mentioning, startScriptedPeer, type Json } from '../../support/federation/scripted-peer.ts';
import { startFederatedSystem } from '../../support/federation/system.ts';
import { download, sample } from '../../support/images.ts';
import { quietOperation } from '../../support/moderated-site.ts';
import { s3Missing, startS3Server } from '../../support/s3-server.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { startReceiver } from '../../support/webhook-receiver.ts';
import { readZip } from '../../support/zip.ts';

// Remote images are not in the media store, so everything that reads or copies a site's images must cope without them.

async function startBucket(): Promise<string> {
  const server = await startS3Server();
  onTestFinished(() => server.remove());
  return server.createBucket();
}

test.for(['a folder', 'S3'])('with media in %s, remote content reaches every API and survives a backup', async (store, { skip }) => {
  skip(store === 'S3' && s3Missing !== undefined, s3Missing);
  const [peer, receiver, folder] = [await startScriptedPeer(), await startReceiver(), await tempDir('lifecycle')];
  let system = await startFederatedSystem([peer.origin], { ...receiver.settings, ...(store === 'S3' && { media: await startBucket() }) });
  onTestFinished(() => system.stop().finally(peer.stop));
  const run = (job: OperationName, args: Json) => system.runOperation({ job, arguments: args }, quietOperation);
  const { origin } = system;
  const [[ada], adaUri] = [await signUp(origin, 'ada'), `${origin}/users/ada`];
  await run('set-operator', { handle: 'ada' });

  const attachment = { type: 'Image', url: `${peer.origin}/heron.jpg` };
  peer.documents.set(attachment.url, sample('location.jpg'));
  const bob = peer.user('bob', { icon: attachment });
  const [kept, reported] = [
    bob.note('Kept', { attachment, ...mentioning(adaUri) }),
    bob.note('Reported', { attachment, ...mentioning(adaUri) }),
  ];
  for (const note of [bob.note('Private', { attachment, to: [adaUri], cc: [] }), kept, reported]) await bob.send(system, 'Create', note);
  const idOf = async (note: Json) => (await findObject(system.services, note['id']))!.id;
  const statusOfImage = async (note: Json) =>
    (await download((await readPost(userClient(origin, ''), await idOf(note)))['media'][0].url)).status;

  expect(await receiver.until('Reported')).toEqual(['Kept', 'Reported']);
  await system.caughtUp();
  expect(await (await fetch(`${origin}/rest/tweet/${bob.handle}`)).text()).toContain(`"remote_url":"${kept['id']}"`);

  const postId = await idOf(reported);
  expect(await statusOfImage(reported)).toBe(200);
  await ada.act('report', `postId: "${postId}", reason: "Spam"`);
  await bob.send(system, 'Delete', reported['id']);
  await system.caughtUp();
  const [{ post: evidence }] = (await ada.ask('{ moderation { cases { post { text pictures { url } } } } }')).moderation.cases;
  expect([evidence.text, (await download(evidence.pictures[0].url)).status]).toEqual(['Reported', 200]);

  const [archive, backup, data] = [join(folder, 'export.zip'), join(folder, 'backup'), join(folder, 'restored')];
  await run('export-user', { handle: 'ada', file: archive });
  expect(readZip(archive, 'messages.ndjson')).toContain('Private');
  await run('backup', { file: backup });
  await system.stop();
  expect(await runCommand(['restore', backup, '--data', data, '--log-level', 'warn'])).toBe(0);
  system = await startFederatedSystem([peer.origin], { data, publicUrl: origin });
  await system.caughtUp();
  await bob.send(system, 'Create', reported);
  expect([await statusOfImage(kept), await findObject(system.services, reported['id'])]).toEqual([200, undefined]);
  const { log, media } = system.node;
  const { faults } = await verifySystem(
    { log, database: system.services.database },
    { sample: { users: 10, seed: 1 }, media },
    quietOperation,
  );
  expect(faults.flatMap(({ examples }) => examples)).toEqual([]);
});
