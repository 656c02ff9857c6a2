import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { readConfig, unknownVariables } from '../../src/config/config.ts';
import { limits } from '../../src/config/limits.ts';
import { findNatsServer } from '../../src/operations/cluster/nats-server-binary.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { register } from '../support/graphql-client.ts';
import { kubernetesMissing, startKubernetesApi, type KubernetesApi } from '../support/kubernetes-api.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { readPage } from '../support/page-links.ts';
import { dockerfile, environmentOf, startPod, type PodHost, type PodProcess, type PodSpec } from '../support/pod-process.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { endOrphans } from '../support/starling-process.ts';
import { createTempDir, tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

type Labels = Readonly<Record<string, string>>;

interface Template {
  readonly metadata: { readonly labels: Labels };
  readonly spec: PodSpec;
}

/** The fields that these tests read, of any kind of object. */
interface StoredObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Labels };
  readonly data: Record<string, string>;
  readonly spec: {
    readonly replicas: number;
    readonly strategy: { readonly type: string };
    readonly selector: Labels & { readonly matchLabels?: Labels };
    readonly template?: Template;
    readonly jobTemplate?: { readonly spec: { readonly template: Template } };
  };
}

const manifests = (name: string) => fileURLToPath(new URL(`../../deploy/kubernetes/${name}`, import.meta.url));
const folder = await createTempDir('k8s');
let starting: Promise<KubernetesApi> | undefined;

afterAll(async () => {
  await Promise.all([starting?.then((api) => api.stop()), endOrphans(folder.path)]);
  await folder.remove();
});

/** Pod Security only warns about the template of a workload, and `kubectl` turns that warning into an error. */
async function createNamespace(name: string): Promise<KubernetesApi['kubectl']> {
  const api = await (starting ??= startKubernetesApi(folder.path));
  await api.kubectl('create', 'namespace', name);
  await api.kubectl('label', 'namespace', name, ...['enforce', 'warn'].map((mode) => `pod-security.kubernetes.io/${mode}=restricted`));
  return (...args) => api.kubectl('--namespace', name, ...args);
}

async function deploy(name: string, secret: Record<string, string>) {
  const kubectl = await createNamespace(name);
  const list = async () =>
    (JSON.parse(await kubectl('get', 'deployments,cronjobs,configmaps,services,pdb', '--output', 'json')) as { items: StoredObject[] })
      .items;

  // This is how the manual installs everything that a restore needs, without starting a node.
  const [, selector = ''] = /--selector '(.+)'/.exec(readPage('docs/running/kubernetes.md'))!;
  await kubectl('apply', '--validate=strict', '--kustomize', manifests(name), '--selector', selector);
  expect((await list()).filter(({ kind }) => kind === 'Deployment')).toMatchObject([{ spec: { replicas: 0 } }]);
  await kubectl('apply', '--validate=strict', '--kustomize', manifests(name));

  const objects = await list();
  const ofKind = (kind: string) => objects.filter((object) => object.kind === kind);
  const templates = new Map(
    [...ofKind('Deployment'), ...ofKind('CronJob')].map(
      ({ metadata, spec }) => [metadata.name, spec.template ?? spec.jobTemplate!.spec.template] as const,
    ),
  );
  const configMaps = Object.fromEntries(ofKind('ConfigMap').map(({ metadata, data }) => [metadata.name, data]));
  const host: PodHost = { folder: join(folder.path, name), configMaps, secrets: { starling: secret } };
  for (const { spec } of templates.values()) if (spec.containers[0].command?.[0] !== 'kubectl') checkPod(spec, host);

  const specOf = (workload: string) => templates.get(workload)!.spec;
  async function run(workload: string, command?: readonly string[]): Promise<string> {
    const pod = await startPod(workload, specOf(workload), host, command);
    expect(await pod.ended, pod.output()).toBe(0);
    return pod.output();
  }
  const selectedBy = (labels: Labels) =>
    [...templates].filter(([, { metadata }]) => Object.entries(labels).every(([key, value]) => metadata.labels[key] === value));
  return {
    kubectl,
    host,
    ofKind,
    specOf,
    run,
    selectedBy: ({ spec: { selector: by } }: StoredObject) => selectedBy(by.matchLabels ?? by).map(([workload]) => workload),
    start: (workload: string) => startNode(workload, specOf(workload), host),
  };
}

function checkPod(spec: PodSpec, host: PodHost): void {
  const environment = environmentOf(spec, host);
  expect([unknownVariables(environment), spec.enableServiceLinks]).toEqual([[], false]);
  expect(dockerfile).toContain(`\nUSER ${spec.securityContext.runAsUser}:${spec.securityContext.runAsGroup}\n`);
  if (spec.containers[0].command) return;
  const config = readConfig({}, environment, false);
  expect(config.host).toBe('0.0.0.0');
  expect(spec.terminationGracePeriodSeconds * 1_000).toBeGreaterThan(config.stopDelayMs + limits.stopTimeoutMs);
}

async function startNode(name: string, spec: PodSpec, host: PodHost): Promise<PodProcess> {
  const pod = await startPod(name, spec, host);
  onTestFinished(async () => void (await pod.terminate()));
  const [{ startupProbe, readinessProbe, livenessProbe }] = spec.containers;
  for (const probe of [startupProbe!, readinessProbe!, livenessProbe!])
    await Promise.race([
      eventually(() => pod.passes(probe), `${name} passes ${probe.httpGet.path}`, 120_000, 100),
      pod.ended.then(() => Promise.reject(new Error(pod.output()))),
    ]);
  return pod;
}

describe('the Kubernetes manifests', () => {
  test('are checked by a server that rejects unknown fields and unrestricted pods', async ({ skip }) => {
    if (kubernetesMissing) return skip(kubernetesMissing);
    const kubectl = await createNamespace('control');
    const built = await kubectl('kustomize', manifests('single'));
    async function applyWith(text: string, replacement: string) {
      await writeFile(join(folder.path, 'changed.yaml'), built.replaceAll(text, replacement));
      return kubectl('apply', '--validate=strict', '--dry-run=server', '--filename', join(folder.path, 'changed.yaml'));
    }
    await expect(applyWith('livenessProbe', 'lifeProbe')).rejects.toThrow('unknown field');
    await expect(applyWith('runAsNonRoot: true', 'runAsNonRoot: false')).rejects.toThrow('restricted');
  });

  test('give the pods of the NATS chart security contexts that a restricted namespace accepts', async ({ skip }) => {
    if (kubernetesMissing) return skip(kubernetesMissing);
    const kubectl = await createNamespace('nats');
    await kubectl('create', 'serviceaccount', 'default');
    const values = parse(readFileSync(manifests('cluster/nats-values.yaml'), 'utf8'));
    const containers = ['container', 'reloader'].map((name) => ({ name, image: 'nats', ...values[name].merge }));
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'nats' }, spec: { ...values.podTemplate.merge.spec, containers } };
    await writeFile(join(folder.path, 'nats.json'), JSON.stringify(pod));
    await kubectl('apply', '--validate=strict', '--dry-run=server', '--filename', join(folder.path, 'nats.json'));
    expect(values.natsBox).toEqual({ enabled: false });
  });

  test('run, back up and restore a single server', async ({ skip }) => {
    if (kubernetesMissing) return skip(kubernetesMissing);
    const { kubectl, host, ofKind, specOf, selectedBy, start, run } = await deploy('single', {});
    expect(ofKind('Deployment')[0]).toMatchObject({
      metadata: { name: 'starling' },
      spec: { replicas: 1, strategy: { type: 'Recreate' } },
    });
    expect(ofKind('Service').map(selectedBy)).toEqual([['starling']]);

    const backups = join(host.folder, 'starling-backups');
    for (const path of [backups, join(host.folder, 'starling-data')]) await mkdir(path, { recursive: true });
    await createFreshData(join(host.folder, 'starling-data', 'starling'));
    const job = specOf('starling-backup');
    expect(job.volumes.filter((volume) => volume.persistentVolumeClaim)).toEqual([]);
    for (const right of ['get deployment/starling', 'list pods', 'create pods --subresource=exec'])
      await kubectl('auth', 'can-i', ...right.split(' '), '--as', 'system:serviceaccount:single:starling-backup');
    const { args = [] } = job.containers[0];
    expect(args).toContain('deployment/starling');
    const script = args.slice(args.indexOf('--') + 1);
    await expect(run('starling', script)).rejects.toThrow('no running Starling was found');

    const server = await start('starling');
    await register(server.urlOf('http'), 'ada');
    const earlier = Array.from({ length: 7 }, (_, day) => `2001-01-0${day + 1}.tar.gz`);
    await mkdir(join(backups, '2001-01-08.tar.gz.partial-99999999'));
    for (const name of [...earlier, '2001-01-08.tar.gz.partial-99999999/sessions.ndjson']) await writeFile(join(backups, name), '');
    expect(await run('starling', script)).toContain('1 session');
    const kept = await readdir(backups);
    expect(kept).toEqual([...earlier.slice(1), expect.stringMatching(/^2[\d-]+\.tar\.gz$/)]);
    expect(await server.terminate(), server.output()).toBe(0);

    await run('starling-tools', ['mv', '/data/starling', '/data/old']);
    expect(await run('starling-tools', ['starling', 'restore', `/backups/${kept.at(-1)}`])).toContain('1 session');
  });

  test('run, scale and back up a cluster, on a database role without special privileges', async ({ skip }) => {
    if (kubernetesMissing) return skip(kubernetesMissing);
    const [nats, postgres] = await Promise.all([startNatsCluster(), startTestPostgres({ own: true })]);
    onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
    await postgres.database.query({ text: 'create role site login' });
    await postgres.database.query({ text: 'create database site owner site' });
    const { kubectl, host, ofKind, selectedBy, start, run } = await deploy('cluster', {
      NATS_URL: nats.urls.join(),
      DATABASE_URL: `postgresql:///site?user=site&host=${encodeURIComponent(postgres.connection.host)}`,
      STARLING_MEDIA: join(folder.path, 'media'),
      STARLING_SITE_KEY: 'a'.repeat(64),
    });
    const nodes = ['starling-actors', 'starling-gateway', 'starling-projections'];
    expect(ofKind('PodDisruptionBudget').map(selectedBy)).toEqual(nodes.map((name) => [name]));
    expect(ofKind('Service').map(selectedBy)).toEqual([['starling-gateway']]);
    const [scale] = /(?<=kubectl )scale .*starling-actors.*/.exec(readPage('docs/running/kubernetes.md'))!;
    await kubectl(...scale.split(' '));
    expect(await kubectl('get', 'deployment', 'starling-actors', '--output', 'jsonpath={.spec.replicas}')).toBe('5');

    const pods = await Promise.all(nodes.map(start));
    await register(pods[1]!.urlOf('http'), 'ada');
    const backupOutput = await run('starling-backup');
    expect(backupOutput).toContain('1 session');
    expect(backupOutput).toContain('network, statistics, search');
    expect(await run('starling-gateway', ['starling', 'status'])).toContain('all is well');
    expect(await Promise.all(pods.map((pod) => pod.terminate()))).toEqual([0, 0, 0]);

    const [file] = await readdir(join(host.folder, 'starling-backups'));
    await postgres.database.query({ text: 'drop database site with (force)' });
    await postgres.database.query({ text: 'create database site owner site' });
    expect(await run('starling-tools', ['starling', 'restore', `/backups/${file}`, '--space', 'restored'])).toContain(
      'Loaded the snapshots',
    );
  });
});

test("nats-server accepts the settings in the values for the NATS chart, which match docker/nats.conf's", async () => {
  const values = parse(readFileSync(manifests('cluster/nats-values.yaml'), 'utf8')) as {
    config: { merge: object; cluster: { merge: object }; jetstream: { merge: object } };
    container: { image: { tag: string }; env: Record<string, string | object> };
  };
  const { merge, cluster, jetstream } = values.config;
  const docker = (name: string) => readFileSync(new URL(`../../docker/${name}`, import.meta.url), 'utf8');
  for (const [name, value] of Object.entries(merge))
    if (name !== 'authorization') expect(docker('nats.conf').replaceAll('"', '')).toContain(`\n${name}: ${value}\n`);
  expect(docker('compose.yaml')).toContain(`image: nats:${values.container.image.tag}\n`);

  // The chart writes its configuration as JSON, and removes the quotes around `<< … >>`.
  const config = { ...merge, server_name: 'nats-0', cluster: { name: 'nats', port: 6222, ...cluster.merge }, jetstream: jetstream.merge };
  const file = join(await tempDir('nats-values'), 'nats.conf');
  await writeFile(file, JSON.stringify(config, null, 2).replaceAll(/"<< (.+?) >>"/g, '$1'));
  const variables = Object.entries(values.container.env).filter((entry): entry is [string, string] => typeof entry[1] === 'string');
  const env = Object.fromEntries(variables.map(([name, value]) => [name, value.replace('$(BARE_PASSWORD)', '12e45678')]));
  const found = findNatsServer(process.env);
  if ('problem' in found) throw new Error(found.problem);
  expect(() => execFileSync(found.path, ['-t', '-c', file], { env, stdio: 'pipe' })).not.toThrow();
});
