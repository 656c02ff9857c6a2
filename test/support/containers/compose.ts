import { eventually } from '../wait-for.ts';
import type { Machine } from './machine.ts';
import { commandsOf } from './manual.ts';

const firstStart = commandsOf('docs/running/docker.md').block('alias dc=');

/** Runs commands that may use the manual's alias `dc`. */
export const withAlias = (machine: Machine, commands: string): Promise<string> =>
  machine.run(`${/^alias .+/m.exec(firstStart)![0]}\n${commands}`);

const fillIn = `sed -i "s/^POSTGRES_PASSWORD=/&$(openssl rand -hex 24)/; s/^NATS_PASSWORD=/&$(openssl rand -hex 24)/;
  s/^STARLING_SITE_KEY=/&$(openssl rand -hex 32)/" docker/.env`;

/** The manual's commands for the first start, with the step that it leaves to the reader. */
export const startCluster: string = firstStart.replace(/^# Fill in .+/m, () => fillIn);

/** The part of `startCluster` that creates `docker/.env`. */
export const createEnvFile: string = startCluster.slice(0, startCluster.indexOf('alias'));

export async function untilHealthy(machine: Machine, container: string): Promise<void> {
  const isHealthy = async () => (await machine.run(`docker inspect --format '{{.State.Health.Status}}' ${container}`)) === 'healthy';
  await eventually(isHealthy, `${container} is healthy`, 180_000, 500);
}

/** Kills a container's first process, and waits until Docker has restarted it. After `docker kill`, it would stay down. */
export async function crash(machine: Machine, container: string): Promise<void> {
  const pidOf = () => machine.run(`docker inspect --format '{{.State.Pid}}' ${container}`);
  const pid = await pidOf();
  if (pid === '0') throw new Error(`${container} is not running`);
  await machine.run(`kill -9 ${pid}`);
  await eventually(async () => !['0', pid].includes(await pidOf()), `${container} is restarted`, 60_000, 200);
  await untilHealthy(machine, container);
}
