import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { endWithRunner } from './end-with-runner.ts';
import { eventually } from './wait-for.ts';

/** An API server without controllers or nodes. It validates and stores objects, but runs no pod. */
export interface KubernetesApi {
  /** Returns the standard output. It throws on any error or warning. */
  kubectl(...args: string[]): Promise<string>;
  stop(): Promise<void>;
}

const isInstalled = (name: string) => process.env['PATH']?.split(delimiter).some((folder) => existsSync(join(folder, name)));

/** Why the tests that need these programs are skipped, if they are. */
export const kubernetesMissing = ['kube-apiserver', 'etcd', 'kubectl'].every(isInstalled)
  ? undefined
  : 'Install kube-apiserver, etcd and kubectl. conda-forge has them as kubernetes-server, etcd and kubernetes-client.';

export async function startKubernetesApi(folder: string): Promise<KubernetesApi> {
  const [etcd, peer, api] = (await freePorts(3)).map((port) => `127.0.0.1:${port}`) as [string, string, string];
  const at = (name: string) => join(folder, name);
  // The programs must see neither a proxy nor the credentials of a real cluster.
  const env = { PATH: process.env['PATH'], HOME: folder, KUBECONFIG: at('kubeconfig') };
  const token = randomUUID();
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  await writeFile(at('accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  await writeFile(at('tokens.csv'), `${token},test,test,system:masters\n`);
  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server: `https://${api}`, 'certificate-authority': at('certificates/apiserver.crt') } }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  };
  await writeFile(env.KUBECONFIG, JSON.stringify(kubeconfig));

  const servers: ChildProcess[] = [];
  let output = '';
  function start(program: string, flags: Record<string, string>): void {
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    const child = spawn(program, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (output = (output + chunk).slice(-4_000)));
    endWithRunner(child);
    servers.push(child);
  }

  async function stop(): Promise<void> {
    for (const child of servers.toReversed()) if (child.kill('SIGKILL')) await once(child, 'exit');
  }

  const kubectl = async (...args: string[]) => (await promisify(execFile)('kubectl', ['--warnings-as-errors', ...args], { env })).stdout;

  start('etcd', {
    'data-dir': at('etcd'),
    'listen-client-urls': `http://${etcd}`,
    'advertise-client-urls': `http://${etcd}`,
    'listen-peer-urls': `http://${peer}`,
    'initial-advertise-peer-urls': `http://${peer}`,
    'initial-cluster': `default=http://${peer}`,
  });
  start('kube-apiserver', {
    'etcd-servers': `http://${etcd}`,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'secure-port': api.split(':')[1]!,
    // The reconciler rejects a loopback address.
    'endpoint-reconciler-type': 'none',
    'cert-dir': at('certificates'),
    'authorization-mode': 'RBAC',
    'token-auth-file': at('tokens.csv'),
    'service-account-issuer': `https://${api}`,
    'service-account-key-file': at('accounts.key'),
    'service-account-signing-key-file': at('accounts.key'),
    'service-cluster-ip-range': '10.96.0.0/24',
    'watch-cache': 'false',
  });
  await eventually(() => kubectl('get', '--raw', '/readyz'), 'the API server is ready', 120_000, 500).catch(async (cause: unknown) => {
    await stop();
    throw new Error(`the API server did not start: ${output}`, { cause });
  });
  return { kubectl, stop };
}
