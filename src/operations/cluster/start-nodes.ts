import { fileURLToPath } from 'node:url';
import type { Config } from '../../config/config.ts';
import type { DataDirectory } from '../../platform/disk/data-directory.ts';
import type { Role } from '../../config/settings.ts';
import { freePorts } from './free-ports.ts';
import { nodeOptions } from './node-options.ts';
import type { Supervisor } from './processes.ts';

const program = fileURLToPath(new URL('../../../bin/starling.js', import.meta.url));

interface NodesOptions {
  readonly directory: DataDirectory;
  readonly processes: Supervisor;
  readonly env: NodeJS.ProcessEnv;
  readonly gatewayEnv: NodeJS.ProcessEnv;
  readonly extension: Config['extension'];
  readonly operators: Config['operators'];
  /** Runs the demo's simulated users on the first gateway. */
  readonly demo: boolean;
}

/** Starts the given number of nodes per role, each in its own process. Returns the ports of the gateways. */
export async function startNodes(
  counts: Readonly<Record<Role, number>>,
  { directory, processes, env, gatewayEnv, extension, operators, demo }: NodesOptions,
): Promise<number[]> {
  const operatorArgs = operators.length === 0 ? [] : ['--operators', operators === 'everybody' ? '*' : operators.join()];
  function start(role: Role, number: number, port?: number): void {
    const name = `${role}-${number}`;
    const args = [
      program,
      'start',
      '--roles',
      role,
      '--data',
      directory.inside(name),
      '--name',
      name,
      ...(port === undefined ? [] : ['--port', String(port), ...operatorArgs]),
      ...(extension === undefined || role === 'actors' ? [] : ['--extension', extension]),
      ...(demo && name === 'gateway-1' ? ['--demo'] : []),
    ];
    processes.start({
      name,
      command: process.execPath,
      args: role === 'projections' ? [...nodeOptions, ...args] : args,
      env: role === 'gateway' ? { ...gatewayEnv, ...env, STARLING_MEDIA: directory.inside('media') } : env,
      shows: isWorthShowing,
    });
  }
  const gatewayPorts = await freePorts(counts.gateway);
  for (let number = 1; number <= counts.actors; number++) start('actors', number);
  for (let number = 1; number <= counts.projections; number++) start('projections', number);
  for (const [index, port] of gatewayPorts.entries()) start('gateway', index + 1, port);
  return gatewayPorts;
}

/** Hides each node's startup banner, because the cluster prints its own. */
function isWorthShowing(line: string): boolean {
  return !/^ |^A first query|^Ctrl-C|^Starting Starling/.test(line);
}
