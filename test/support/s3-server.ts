import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { AwsClient } from 'aws4fetch';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { endWithRunner } from './end-with-runner.ts';
import { createTempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

const program = (process.env['PATH'] ?? '')
  .split(delimiter)
  .map((folder) => join(folder, 'weed'))
  .find((path) => existsSync(path));

/** Why tests of S3 are skipped, if they are. */
export const s3Missing = program ? undefined : 'no "weed" on PATH: conda-forge has it as seaweedfs';

export type S3Server = Awaited<ReturnType<typeof startS3Server>>;

/** Starts a single-process SeaweedFS server. */
export async function startS3Server() {
  const folder = await createTempDir('s3');
  const [accessKey, secretKey] = ['starling', 'a/secret+key'];
  const identities = [{ name: 'test', credentials: [{ accessKey, secretKey }], actions: ['Admin', 'Read', 'Write', 'List'] }];
  await writeFile(join(folder.path, 's3.json'), JSON.stringify({ identities }));
  const ports = await freePorts(8);
  const args = [
    ...'server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.peers=none -master.telemetry=false -volume.max=200'.split(' '),
    ...'-s3 -s3.config=s3.json -s3.port.iceberg=0 -s3.localSocket=s3.sock -filer.localSocket=filer.sock'.split(' '),
    ...['s3', 'master', 'volume', 'filer'].flatMap((part, index) => [
      `-${part}.port=${ports[index]}`,
      `-${part}.port.grpc=${ports[index + 4]}`,
    ]),
  ];
  const client = new AwsClient({ accessKeyId: accessKey, secretAccessKey: secretKey, service: 's3', retries: 0 });
  const host = `127.0.0.1:${ports[0]}`;
  let buckets = 0;

  function launch() {
    const child = spawn(program!, args, { cwd: folder.path, env: { TMPDIR: folder.path }, stdio: 'ignore' });
    endWithRunner(child);
    return { child, ended: once(child, 'exit') };
  }
  let running = launch();
  async function kill(): Promise<void> {
    running.child.kill('SIGKILL');
    await running.ended;
  }

  return {
    /** Creates a bucket, and returns its URL for `STARLING_MEDIA`. */
    async createBucket(): Promise<string> {
      const bucket = `${host}/pictures-${++buckets}`;
      const tryCreate = async () => {
        // Startup can fail, for example if another test briefly holds one of the ports.
        if (running.child.exitCode !== null) running = launch();
        return (await client.fetch(`http://${bucket}`, { method: 'PUT' })).ok;
      };
      await eventually(tryCreate, 'the S3 bucket is created', 60_000, 100);
      // Warm up the bucket, because its first write can take about as long as the media store's timeout.
      await client.fetch(`http://${bucket}/first`, { method: 'PUT', body: 'first' });
      await client.fetch(`http://${bucket}/first`, { method: 'DELETE' });
      return `http://${accessKey}:${encodeURIComponent(secretKey)}@${bucket}`;
    },
    /** Sends a request with all permissions. `bucket` is a result of `createBucket`. */
    async request(bucket: string, path: string, init: RequestInit = {}): Promise<string> {
      const response = await client.fetch(`http://${host}${new URL(bucket).pathname}${path}`, init);
      const text = await response.text();
      if (!response.ok) throw new Error(`${response.status} ${text}`);
      return text;
    },
    signal: (signal: 'SIGSTOP' | 'SIGCONT') => running.child.kill(signal),
    kill,
    startAgain: () => void (running = launch()),
    remove: () => kill().then(() => folder.remove()),
  };
}
