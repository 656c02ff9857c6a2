import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { validate } from 'dockerfile-utils';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import * as actors from '../../src/cli/commands/actors.ts';
import { parseArguments } from '../../src/cli/terminal/arguments.ts';
import { isOlder, versionMinReplicated } from '../../src/events/jetstream/server-version.ts';
import * as start from '../../src/cli/commands/start.ts';
import { readConfig, type Config } from '../../src/config/config.ts';
import { limits } from '../../src/config/limits.ts';
import { settings } from '../../src/config/settings.ts';

// Static checks of docker/ that need no container engine. The tests in test/containers run these files.

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = join(root, 'docker');
const text = (name: string): string => readFileSync(join(folder, name), 'utf8');

interface Service {
  readonly image: string;
  readonly build?: { readonly context: string; readonly dockerfile: string };
  readonly command?: readonly string[];
  readonly user?: string;
  readonly init?: boolean;
  readonly read_only?: boolean;
  readonly cap_drop?: readonly string[];
  readonly restart?: string;
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly ports?: readonly string[];
  readonly volumes?: readonly string[];
  readonly networks?: unknown;
  readonly logging?: unknown;
  readonly healthcheck?: { readonly test: readonly string[] };
  readonly stop_grace_period?: string;
  readonly deploy?: { readonly replicas?: number; readonly resources?: { readonly limits?: { memory?: string; cpus?: string } } };
  readonly depends_on?: Readonly<Record<string, unknown>>;
}

interface Compose {
  readonly services: Readonly<Record<string, Service>>;
  readonly volumes: Readonly<Record<string, unknown>>;
  readonly networks?: Readonly<Record<string, { readonly internal?: boolean }>>;
}

const read = (name: string): Compose => parse(text(name), { merge: true }) as Compose;
const base = read('compose.yaml');
const override = read('compose.eventstoredb.yaml');

/** Merges the override file into the base file, as Compose does. */
function withOverride(): Compose {
  const services = { ...base.services };
  for (const [name, more] of Object.entries(override.services)) {
    const found = services[name];
    const both = { environment: { ...found?.environment, ...more.environment }, depends_on: { ...found?.depends_on, ...more.depends_on } };
    services[name] = { ...found, ...more, ...both };
  }
  return { services, volumes: { ...base.volumes, ...override.volumes }, ...(base.networks && { networks: base.networks }) };
}

const engines = [
  ['jetstream', base],
  ['eventstoredb', withOverride()],
] as const;
const starlingServices = ({ services }: Compose): [string, Service][] =>
  Object.entries(services).filter(([, { image }]) => image === 'starling:local');

const example = Object.fromEntries([...text('.env.example').matchAll(/^([A-Z_]+)=(.*)$/gm)].map((match) => [match[1]!, match[2]!]));
const variable = /\$\{([A-Z_]+)(?::([-?])([^{}]*))?\}/g;

/**
 * Expands Compose's `${NAME}`, `${NAME:-default}` and `${NAME:?message}`.
 * @throws if a required variable is unset.
 */
function interpolate(value: string, values: Readonly<Record<string, string>>): string {
  const result = value.replace(variable, (_, name: string, sign?: string, rest?: string) => {
    if (values[name]) return values[name];
    if (sign === '-') return rest!;
    throw new Error(`${name}: ${rest ?? 'has no value'}`);
  });
  return result === value ? result : interpolate(result, values);
}

const passwords = { ...example, POSTGRES_PASSWORD: '0123abc', NATS_PASSWORD: '12e45678' };

function environmentOf({ environment = {} }: Service, values: Readonly<Record<string, string>>): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(environment).map(([key, value]) => [key, value === null ? values[key] : interpolate(value, values)]),
  );
}

function configOf(service: Service): Config {
  const [name = '', ...rest] = service.command ?? [];
  const command = { start, actors }[name];
  if (command === undefined) throw new Error(`there is no command ${name}`);
  const environment = environmentOf(service, passwords);
  return readConfig(parseArguments(command.spec, rest).flags, environment, false);
}

/** The project files that a script imports, directly or transitively. */
function localImports(script: string): string[] {
  const direct = [...readFileSync(script, 'utf8').matchAll(/\bfrom '(\.[^']+)'/g)].map(([, path]) => join(dirname(script), path!));
  return direct.flatMap((path) => [path, ...localImports(path)]);
}

describe('the image', () => {
  const dockerfile = text('Dockerfile');
  const lines = dockerfile.split('\n');
  const argumentsOf = (instruction: string): string[] =>
    lines.filter((line) => line.startsWith(`${instruction} `)).map((line) => line.slice(instruction.length + 1));

  it('lints clean', () => {
    const found = validate(dockerfile).map(({ range, message }) => [range.start.line + 1, message]);
    expect(found).toEqual([]);
    expect(validate('FROM node:22\nHEALTHCHECK --often CMD true\n')).not.toEqual([]);
  });

  it('runs as a non-root user, on a pinned base image', () => {
    expect(argumentsOf('USER').at(-1)).toMatch(/^[1-9]\d*:[1-9]\d*$/);
    expect(argumentsOf('ARG')).toContainEqual(expect.stringMatching(/^NODE=\d+\.\d+\.\d+-bookworm-slim$/));
    const project = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { engines: { node: string } };
    const node = /NODE=([\d.]+)/.exec(dockerfile)![1]!;
    expect(isOlder(node, `${/\d+/.exec(project.engines.node)![0]}.0.0`)).toBe(false);
  });

  it('installs packages without running their scripts', () => {
    const installs = argumentsOf('RUN').filter((line) => line.includes('npm '));
    expect(installs).toHaveLength(2);
    for (const line of installs) expect(line).toMatch(/^npm ci .*--ignore-scripts$/);
  });

  it('copies only files that exist and that .dockerignore allows', () => {
    const ignore = readFileSync(join(root, '.dockerignore'), 'utf8').split('\n');
    expect(ignore.find((line) => line !== '' && !line.startsWith('#'))).toBe('*');
    const sources = argumentsOf('COPY').flatMap((line) => (line.startsWith('--from') ? [] : line.split(' ').slice(0, -1)));
    expect(sources).not.toEqual([]);
    for (const source of sources) expect(existsSync(join(root, source)), source).toBe(true);
    expect(sources.toSorted()).toEqual(expect.arrayContaining(ignore.filter((line) => line.startsWith('!')).map((line) => line.slice(1))));
    expect(sources.filter((source) => !ignore.includes(`!${source.split('/')[0]}`))).toEqual([]);
  });

  it('copies what its build imports', () => {
    const copied = argumentsOf('COPY').flatMap((line) => line.split(' ').slice(0, -1));
    const [, script = ''] = /RUN .*node (\S+\.mjs)/.exec(dockerfile)!;
    const imported = [script, ...localImports(join(root, script)).map((path) => relative(root, path))];
    expect(imported.length).toBeGreaterThan(1);
    expect(imported.filter((path) => !copied.some((source) => path === source || path.startsWith(`${source}/`)))).toEqual([]);
  });

  it('sets only environment variables that Starling reads', () => {
    const names = argumentsOf('ENV').flatMap((line) => line.split(' ').map((pair) => pair.split('=')[0]!));
    const known = new Set<string>([...Object.values(settings).map((setting) => setting.environment), 'NODE_ENV']);
    expect(names.filter((name) => !known.has(name))).toEqual([]);
  });
});

describe.each(engines)('the cluster with %s', (engine, compose) => {
  const services = Object.entries(compose.services);

  const servers = services.filter(([name]) => name !== 'eventstoredb-owner');

  it.each(servers)('%s has a health check, resource limits, a restart policy and log rotation', (_, service) => {
    expect(service.healthcheck?.test.length).toBeGreaterThan(1);
    expect(service.deploy?.resources?.limits?.memory).toMatch(/^\d+[mg]$/);
    expect(service.deploy?.resources?.limits?.cpus).toMatch(/^\d+(\.\d+)?$/);
    expect(service.restart).toBe('unless-stopped');
    expect(service.logging).toMatchObject({ options: { 'max-size': expect.any(String), 'max-file': expect.any(String) } });
    expect(service.image).toMatch(/:(?!latest)[\w.-]+$/);
  });

  it("publishes only the load balancer's port, on loopback by default", () => {
    const published = services.flatMap(([name, { ports }]) => (ports ?? []).map((port) => [name, interpolate(port, {})]));
    expect(published).toEqual([['balancer', '127.0.0.1:8080:8080']]);
    expect(compose.networks?.['back']?.internal).toBe(true);
    for (const [name, { networks }] of servers) if (name !== 'balancer' && name !== 'gateway') expect(networks, name).toEqual(['back']);
  });

  it('refers only to existing files, named volumes and services', () => {
    for (const [name, { volumes }] of services) {
      for (const [source = '', target] of (volumes ?? []).map((volume) => volume.split(':'))) {
        // An anonymous volume has no source.
        if (target === undefined) continue;
        const found = source.startsWith('.') ? existsSync(join(folder, source)) : source in compose.volumes;
        expect(found, `${name}: ${source}`).toBe(true);
      }
    }
    for (const [name, { depends_on: needs }] of services)
      for (const needed of Object.keys(needs ?? {})) expect(compose.services, name).toHaveProperty(needed);
  });

  it('builds our image once', () => {
    const files = services.flatMap(([, { build }]) => (build ? join(folder, build.context, build.dockerfile) : []));
    expect(files).toEqual([join(folder, 'Dockerfile')]);
  });

  it.each(starlingServices(compose))('%s runs our image with reduced privileges and a valid configuration', (role, service) => {
    expect(service).toMatchObject({ pull_policy: 'never', init: true, read_only: role !== 'gateway', cap_drop: ['ALL'] });
    expect(service.user).toBeUndefined();
    expect(Number.parseInt(service.stop_grace_period ?? '', 10) * 1_000).toBeGreaterThan(limits.stopTimeoutMs);

    const known = new Set<string>([...Object.values(settings).map((setting) => setting.environment), 'NODE_OPTIONS']);
    expect(Object.keys(service.environment ?? {}).filter((name) => !known.has(name) && !name.startsWith('OTEL_'))).toEqual([]);
    const config = configOf(service);
    expect(config).toMatchObject({ logEngine: engine, logReplicas: 3, space: 'starling' });
    expect(config.natsUrl).toHaveLength(3);
    const heapMb = Number(/--max-old-space-size=(\d+)/.exec(service.environment?.['NODE_OPTIONS'] ?? '')?.[1]);
    // A gateway needs extra memory for the image decoder process.
    expect(service.deploy?.resources?.limits?.memory).toBe(service.command?.includes('gateway') ? '2g' : '1g');
    expect(heapMb).toBeLessThan(1_024);
  });

  it('has every role, and more than one node for each', () => {
    const nodes = starlingServices(compose).map(
      ([name, service]) => [name, name === 'actors' ? ['actors'] : configOf(service).roles] as const,
    );
    expect(Object.fromEntries(nodes)).toEqual({ gateway: ['gateway'], actors: ['actors'], projections: ['projections'] });
    expect(starlingServices(compose).map(([, service]) => service.deploy?.replicas)).toEqual([2, 3, 2]);
  });

  it('requires passwords, and explains where to set them', () => {
    const [, gateway] = starlingServices(compose)[0]!;
    expect(() => interpolate(gateway.environment!['NATS_URL']!, example)).toThrow(/copy docker\/\.env\.example to docker\/\.env/);
    expect(() => interpolate(gateway.environment!['DATABASE_URL']!, example)).toThrow(/copy docker\/\.env\.example to docker\/\.env/);
    expect(example).toMatchObject({ POSTGRES_PASSWORD: '', NATS_PASSWORD: '' });
  });
});

it('lists every variable in .env.example, with its default', () => {
  const used = [...`${text('compose.yaml')}\n${text('compose.eventstoredb.yaml')}`.matchAll(variable)];
  expect([...new Set(used.map((match) => match[1]!))].toSorted()).toEqual(
    Object.keys(example)
      .filter((name) => !name.startsWith('STARLING_'))
      .toSorted(),
  );
  for (const [, name, sign, rest] of used) if (sign === '-') expect(rest, name).toBe(example[name!]);
});

it('passes every setting in docker/.env on to the gateways, except those that connect the containers', () => {
  const fixed = /^STARLING_(DATA|HOST|PORT|NAME|SPACE|ROLES|CORES|LOG|LOG_REPLICAS|NATS_SYNC_INTERVAL)$|^(NATS|DATABASE|EVENTSTOREDB)_/;
  const names = Object.values(settings).map(({ environment }) => environment);
  const chosen = Object.fromEntries(names.filter((name) => !fixed.test(name)).map((name) => [name, 'chosen']));
  expect(environmentOf(base.services['gateway']!, { ...passwords, ...chosen })).toMatchObject(chosen);
});

it('configures tracing on every node, and mounts the extension on the nodes that load it', () => {
  const chosen = { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector:4318', STARLING_EXTENSION: '/extension/app.mjs' };
  for (const [name, service] of starlingServices(base)) {
    const environment = environmentOf(service, { ...passwords, ...chosen });
    expect(environment['OTEL_EXPORTER_OTLP_ENDPOINT'], name).toBe(chosen.OTEL_EXPORTER_OTLP_ENDPOINT);
    if (name === 'actors') continue;
    expect(environment, name).toMatchObject(chosen);
    expect(service.volumes, name).toContain('./extension:/extension:ro');
  }
});

it("trusts only the load balancer's fixed IP address as a proxy", () => {
  const front = base.services['balancer']!.networks as { front: { ipv4_address: string } };
  expect(configOf(base.services['gateway']!).trustedProxies).toEqual([interpolate(front.front.ipv4_address, {})]);
});

it('uses a NATS version that is safe for replicated concurrent appends, and sets every variable in nats.conf', () => {
  const servers = Object.entries(base.services).filter(([, { image }]) => image.startsWith('nats:'));
  expect(servers).toHaveLength(3);
  const required = [...text('nats.conf').matchAll(/\$(\w+)/g)].map((match) => match[1]!);
  for (const [name, { image, environment }] of servers) {
    expect(isOlder(/nats:([\d.]+)/.exec(image)![1]!, versionMinReplicated)).toBe(false);
    for (const key of required) expect(environment, name).toHaveProperty(key);
    expect(environment?.['SERVER_NAME']).toBe(name);
  }
});

it('gives the NATS chart the same version and settings as docker/nats.conf', () => {
  const { config, container } = parse(text('../deploy/kubernetes/cluster/nats-values.yaml'));
  const { authorization: _, ...shared } = config.merge as Record<string, string>;
  for (const [name, value] of Object.entries(shared)) expect(text('nats.conf').replaceAll('"', '')).toContain(`\n${name}: ${value}\n`);
  expect(base.services['nats-1']!.image).toBe(`nats:${container.image.tag}`);
});

it('gives a pod the time that a gateway may need to stop', () => {
  const seconds = (file: string, pattern: RegExp): number => Number(pattern.exec(text(`../deploy/kubernetes/${file}`))?.[1]);
  const delay = seconds('cluster/gateway.yaml', /STARLING_STOP_DELAY, value: '(\d+)'/);
  expect(seconds('common/every-node.yaml', /terminationGracePeriodSeconds: (\d+)/)).toBeGreaterThan(delay + limits.stopTimeoutMs / 1_000);
});

it('lets PostgreSQL accept the connections of as many gateways as the load balancer can find', () => {
  const nodes = Number(/server-template gateway- (\d+)/.exec(text('haproxy.cfg'))![1]) + base.services['projections']!.deploy!.replicas!;
  const allowed = Number(/max_connections=(\d+)/.exec(base.services['postgres']!.command!.join())![1]);
  expect(allowed).toBeGreaterThan(nodes * limits.databaseConnections);
});

it('has a load balancer that discovers all gateways, with timeouts compatible with theirs', () => {
  const balancer = text('haproxy.cfg');
  const seconds = (name: string): number => Number(new RegExp(`timeout ${name} (\\d+)s`).exec(balancer)?.[1]);
  expect(seconds('server') * 1_000).toBeGreaterThan(limits.requestTimeoutMs);
  expect(seconds('client') * 1_000).toBeGreaterThan(limits.requestTimeoutMs);
  expect(seconds('tunnel') * 1_000).toBeGreaterThan(2 * limits.socketPingMs);
  expect(seconds('http-keep-alive') * 1_000).toBeLessThan(limits.keepAliveTimeoutMs);
  expect(balancer).toMatch(/server-template gateway- 16 gateway:8080 check /);
});

it('lets Caddy close an idle connection before Starling does', () => {
  const seconds = Number(/^\s*keepalive (\d+)s$/m.exec(text('../deploy/Caddyfile'))?.[1]);
  expect(seconds * 1_000).toBeLessThan(limits.keepAliveTimeoutMs);
});
