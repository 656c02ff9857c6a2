import { spawnSync } from 'node:child_process';
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { fetchPackages, mirror } from '../../../scripts/debian-packages.ts';
import { readPage } from '../page-links.ts';
import { releases, type Release } from '../released-version.ts';
import { eventually } from '../wait-for.ts';
import { startMachine, type Machine } from './machine.ts';

const root = join(import.meta.dirname, '../../..');
/** Holds the engine, and its images between runs. */
const cache = join(root, '.cache/containers');
const engine = join(cache, 'engine');
const standIns = 'test/support/containers/stand-ins';

export const findMissing = (...programs: string[]): string[] =>
  programs.filter((name) => spawnSync('sh', ['-c', `command -v ${name}`]).status !== 0);

/** Why the tests that need Docker are skipped, if they are. */
export const dockerMissing: string | undefined =
  process.getuid?.() === 0 && findMissing('runc', 'iptables', 'ip', 'socat', 'slirp4netns', 'mmdebstrap').length === 0
    ? undefined
    : 'Run this as root on Debian, with runc, iptables, iproute2, socat, slirp4netns and mmdebstrap.';

/**
 * Starts a machine with a Docker engine of its own, and with a copy of the checkout in its folder. The engine has stand-ins for the images
 * that the files in `docker/` name, and has built the layers of Starling's image, so the manual's commands need no network.
 */
export async function startDockerMachine(): Promise<Machine> {
  if (!existsSync(engine)) {
    const packages = ['docker.io', 'docker-cli', 'docker-compose', 'docker-buildx', 'containerd', 'tini-static'];
    fetchPackages(packages, cache, (unpacked) => renameSync(unpacked, engine));
  }
  const machine = await startMachine([join(engine, 'usr/bin'), join(engine, 'usr/sbin')]);
  try {
    await machine.run(`
      git -C '${root}' ls-files --cached --others --exclude-standard -z | tar -C '${root}' --null --ignore-failed-read -cT - | tar -x
      mkdir .docker && ln -s '${engine}/usr/libexec/docker/cli-plugins' .docker/
      rm -f /etc/docker/daemon.json
      mkdir -p /var/lib/docker '${cache}/images' && mount --bind '${cache}/images' /var/lib/docker
      for name in containers containerd network volumes; do
        mkdir -p state/$name /var/lib/docker/$name && mount --bind state/$name /var/lib/docker/$name
      done`);
    const log = machine.start('docker', `exec dockerd --cgroup-parent /${machine.cgroup} --group root`);
    await eventually(() => machine.run('docker info'), 'Docker starts', 120_000, 200).catch((cause: unknown) => {
      throw new Error(log(), { cause });
    });
    await machine.online(async () => {
      await buildBaseImages(machine);
      await machine.run('docker build --file docker/Dockerfile --tag starling:local .');
    });
    // The cache would otherwise keep a copy of every machine's folder.
    await machine.run('docker image prune --force && docker builder prune --force --filter type=source.local');
    return machine;
  } catch (cause) {
    await machine.stop();
    throw cause;
  }
}

/** Builds an earlier release with its own Dockerfile, as `starling:RELEASE`. */
export async function buildRelease(machine: Machine, release: Release): Promise<void> {
  const build = `docker build --file docker/Dockerfile --build-arg NODE=${nodeTag()} --tag starling:${release} -`;
  await machine.online(() => machine.run(`git -C '${root}' archive ${releases[release]} | ${build}`));
}

/** Writes a release's Compose files to the folder `RELEASE`, with the stand-ins as images, and without limits that a host may refuse. */
export async function checkOutCompose(machine: Machine, release: Release): Promise<void> {
  const images = ['nats-1', 'postgres', 'balancer'].map((service) => imageOf('compose.yaml', service));
  await machine.run(`
    git -C '${root}' archive --prefix ${release}/ ${releases[release]} docker | tar -x
    sed -i '/ulimits:/d; /maxconn/d; ${images.map((image) => `s/image: ${image.split(':')[0]}:.*/image: ${image}/`).join('; ')}' \\
      ${release}/docker/{compose.yaml,haproxy.cfg}`);
}

const nodeTag = (): string => /^ARG NODE=(.+)/m.exec(readPage('docker/Dockerfile'))![1]!;

export const imageOf = (file: string, service: string): string =>
  (parse(readPage(`docker/${file}`), { merge: true }) as { services: Record<string, { image: string }> }).services[service]!.image;

async function buildBaseImages(machine: Machine): Promise<void> {
  await Promise.all(['bookworm', 'testing'].map((suite) => machine.run(`sh ${standIns}/debian.sh ${suite} ${mirror()}`)));
  await machine.run(`sh ${standIns}/copy-node.sh node`);
  await buildStandIns(machine, 'node', {
    node: `node:${nodeTag()}`,
    nats: imageOf('compose.yaml', 'nats-1'),
    postgres: imageOf('compose.yaml', 'postgres'),
    haproxy: imageOf('compose.yaml', 'balancer'),
    kurrentdb: imageOf('compose.eventstoredb.yaml', 'eventstoredb'),
  });
}

/** `tags` are the images' names, by their stage in the stand-ins' Dockerfile. The stages copy files from the folder `programs`. */
export async function buildStandIns(machine: Machine, programs: string, tags: Readonly<Record<string, string>>): Promise<void> {
  const build = `docker build --build-context programs=${programs} ${standIns}`;
  await Promise.all(Object.entries(tags).map(([stage, tag]) => machine.run(`${build} --target ${stage} --tag ${tag}`)));
}
