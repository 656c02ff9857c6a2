import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readConfig } from '../../src/config/config.ts';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { endWithRunner } from './end-with-runner.ts';
import { shortLived } from './short-lived.ts';
import { neutralEnvironment } from './neutral-environment.ts';

// Runs a pod's container as an ordinary process. Its volumes become folders, and its ports become free ports on loopback.

type Environment = Record<string, string>;

export interface Probe {
  readonly httpGet: { readonly path: string; readonly port: string };
}

export interface PodSpec {
  readonly terminationGracePeriodSeconds: number;
  readonly enableServiceLinks?: boolean;
  readonly securityContext: { readonly runAsUser: number; readonly runAsGroup: number };
  readonly volumes: readonly { readonly name: string; readonly persistentVolumeClaim?: { readonly claimName: string } }[];
  readonly containers: readonly [Container];
}

interface Container extends Partial<Record<'startupProbe' | 'readinessProbe' | 'livenessProbe', Probe>> {
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly envFrom: readonly Partial<Record<'configMapRef' | 'secretRef', { readonly name: string }>>[];
  readonly env?: readonly { name: string; value?: string; valueFrom?: { secretKeyRef: { name: string; key: string } } }[];
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[];
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
}

/** What the pods of a namespace share. ConfigMaps and Secrets are listed by name. */
export interface PodHost {
  readonly folder: string;
  readonly configMaps: Readonly<Record<string, Environment>>;
  readonly secrets: Readonly<Record<string, Environment>>;
}

const program = fileURLToPath(new URL('../../bin/starling.js', import.meta.url));
export const dockerfile = readFileSync(new URL('../../docker/Dockerfile', import.meta.url), 'utf8');
const imageEnvironment = Object.fromEntries(
  /^ENV (.+)/m
    .exec(dockerfile)![1]!
    .split(' ')
    .map((pair) => pair.split('=')),
) as Environment;

export function environmentOf({ containers: [{ envFrom, env = [] }] }: PodSpec, { configMaps, secrets }: PodHost): Environment {
  const sources = envFrom.map(({ configMapRef, secretRef }) => (configMapRef ? configMaps[configMapRef.name]! : secrets[secretRef!.name]!));
  const single = env.map(({ name, value, valueFrom }) => ({
    [name]: value ?? secrets[valueFrom!.secretKeyRef.name]![valueFrom!.secretKeyRef.key]!,
  }));
  return Object.assign({}, imageEnvironment, ...sources, ...single) as Environment;
}

export type PodProcess = Awaited<ReturnType<typeof startPod>>;

/** With `command`, it runs that instead, as `kubectl exec` would in the pod of the same name. */
export async function startPod(name: string, spec: PodSpec, host: PodHost, command?: readonly string[]) {
  const [container] = spec.containers;
  const mounts = new Map<string, string>();
  for (const { name: volume, mountPath } of container.volumeMounts) {
    const claim = spec.volumes.find((each) => each.name === volume)!.persistentVolumeClaim?.claimName;
    mounts.set(mountPath, join(host.folder, claim ?? name));
    await mkdir(mounts.get(mountPath)!, { recursive: true });
  }
  const relocate = (text: string) =>
    text.replaceAll(/(?<=^|\s)\/(?:data|backups|tmp)\b/g, (path) => {
      if (!mounts.has(path)) throw new Error(`${name} has no volume at ${path}`);
      return mounts.get(path)!;
    });

  const { STARLING_DATA: data = '', ...given } = environmentOf(spec, host);
  const { port, metricsPort } = readConfig({}, given, false);
  const [ownPort, ownMetricsPort] = await freePorts(2);
  const ports = new Map([
    [port, ownPort],
    [metricsPort, ownMetricsPort],
  ]);
  const bin = join(host.folder, `${name}-bin`);
  await mkdir(bin, { recursive: true });
  await writeFile(join(bin, 'starling'), `#!/bin/sh\nexec '${process.execPath}' ${shortLived.join(' ')} '${program}' "$@"\n`, {
    mode: 0o755,
  });
  const env = {
    ...neutralEnvironment(),
    ...given,
    PATH: `${bin}${delimiter}${process.env['PATH']}`,
    TMPDIR: relocate('/tmp'),
    STARLING_DATA: relocate(data),
    STARLING_HOST: '127.0.0.1',
    STARLING_PORT: String(ownPort),
    ...(metricsPort && { STARLING_METRICS_PORT: String(ownMetricsPort) }),
  };

  const [first, ...args] = (command ?? [...(container.command ?? ['starling']), ...(container.args ?? [])]).map(relocate);
  const child = spawn(first!, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  endWithRunner(child);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  const ended = once(child, 'close').then(([code, signal]) => (code ?? signal) as number | NodeJS.Signals);
  const urlOf = (portName: string) =>
    `http://127.0.0.1:${ports.get(container.ports!.find((each) => each.name === portName)!.containerPort)}`;

  return {
    ended,
    urlOf,
    output: () => output,
    passes: async ({ httpGet }: Probe) => (await fetch(urlOf(httpGet.port) + httpGet.path)).ok,
    /** As the kubelet does, it sends SIGTERM, and SIGKILL after the grace period. */
    async terminate() {
      child.kill('SIGTERM');
      const timer = setTimeout(() => child.kill('SIGKILL'), spec.terminationGracePeriodSeconds * 1_000);
      return ended.finally(() => clearTimeout(timer));
    },
  };
}
