import { parseArgs } from 'node:util';
import { labScenarios } from './scenarios.ts';

export interface LabOptions {
  readonly scenario: string;
  readonly network: 'mininet' | 'none';
  readonly topology: string;
  /** Users, spread over the hosts of clients. */
  readonly clients: number;
  readonly hosts: number;
  readonly rate: number;
  readonly seconds: number;
  /** Until the rate is reached. */
  readonly ramp: number | undefined;
  readonly seed: number;
  readonly gateways: number;
  readonly actors: number;
  readonly nats: number;
  readonly delay: number | undefined;
  readonly jitter: number | undefined;
  readonly loss: number | undefined;
  readonly clientMbit: number | undefined;
  /** Percent of a core for each gateway and actor node. */
  readonly cpu: number | undefined;
  readonly out: string;
}

export class LabUsageError extends Error {
  override readonly name = 'LabUsageError';
}

const options = {
  network: { type: 'string', default: 'mininet' },
  topology: { type: 'string', default: 'tree' },
  clients: { type: 'string', default: '100' },
  hosts: { type: 'string' },
  rate: { type: 'string' },
  duration: { type: 'string', default: '40' },
  ramp: { type: 'string' },
  seed: { type: 'string', default: '1' },
  nodes: { type: 'string', default: '2' },
  gateways: { type: 'string' },
  actors: { type: 'string' },
  nats: { type: 'string', default: '1' },
  delay: { type: 'string' },
  jitter: { type: 'string' },
  loss: { type: 'string' },
  'client-mbit': { type: 'string' },
  cpu: { type: 'string' },
  out: { type: 'string', default: 'lab-results' },
  help: { type: 'boolean' },
} as const;

/** Without `--delay`, as `lab/mininet/topologies.py` says. */
const delays = { tree: 0, 'two-sites': 20 };

export const usage = `npm run lab -- SCENARIO [OPTIONS]       a run; its report is a page in lab-results/
npm run lab -- compare RUN RUN          two runs side by side
npm run lab -- pages [PAGE...]          makes the pages in docs/lab again, or those that are named; --old-runs: from their last runs;
                                        options change the runs, such as --clients 50 on a small machine

${Object.entries(labScenarios)
  .map(([name, { says }]) => `  ${name.padEnd(20)} ${says}`)
  .join('\n')}
  ./FILE.ts            a scenario of your own, as docs/lab/load-testing.md shows

  --topology NAME      tree (default) or two-sites
  --clients NUMBER     users (default 100), on --hosts hosts (default 100, or as many as users)
  --rate NUMBER        turns per second of all users (default as many as users)
  --duration SECONDS   default 40
  --ramp SECONDS       until the rate is reached (default a fifth of the duration)
  --seed NUMBER        the same seed gives the same people, turns and faults (default 1)
  --nodes NUMBER       gateways, and as many actor nodes (default 2); or --gateways and --actors
  --nats NUMBER        NATS servers (default 1)
  --cpu PERCENT        of a core for each gateway and actor node, from when the turns begin
  --delay, --jitter MS, --loss PERCENT, --client-mbit NUMBER   of the links of clients; with two sites of the line between them
  --network none       without Mininet: anywhere, also without root, and without faults of links
  --out FOLDER         default lab-results

Numbers may be lists, such as --loss 0,1,5: then there is a run for each, and a table of them all.`;

/** @throws {LabUsageError} */
export function readOptions(argv: readonly string[]): LabOptions | undefined {
  const { values, positionals } = parse(argv);
  const [scenario, unexpected] = positionals;
  if (unexpected !== undefined) throw new LabUsageError(`"${unexpected}" is too much: only the scenario has no -- before it`);
  if (values.help || scenario === undefined) return undefined;
  if (!/[./]/.test(scenario) && !Object.hasOwn(labScenarios, scenario))
    throw new LabUsageError(`there is no scenario "${scenario}": it is one of ${Object.keys(labScenarios).join(', ')}`);
  const { network, topology } = values;
  if (network !== 'mininet' && network !== 'none') throw new LabUsageError('--network is mininet or none');
  if (topology !== 'tree' && topology !== 'two-sites') throw new LabUsageError('--topology is tree or two-sites');
  const number = (name: keyof typeof values, min: number, max: number): number => {
    const value = Number(values[name]);
    if (!(value >= min && value <= max)) throw new LabUsageError(`--${name}: "${String(values[name])}" is no number from ${min} to ${max}`);
    return value;
  };
  const perhaps = (name: keyof typeof values, max: number) => (values[name] === undefined ? undefined : number(name, 0, max));
  const [delay, jitter] = [perhaps('delay', 10_000), perhaps('jitter', 10_000)];
  const meanDelay = delay ?? delays[topology];
  // The scenario may give each line a delay of its own.
  if (jitter !== undefined && jitter > meanDelay && labScenarios[scenario]?.lines === undefined)
    throw new LabUsageError(
      `--jitter ${jitter} needs a --delay of at least ${jitter}, which is the mean: nothing arrives before it was sent`,
    );
  const clients = number('clients', 1, 100_000);
  const seconds = number('duration', 5, 3_600);
  return {
    scenario,
    network,
    topology,
    clients,
    hosts: values.hosts === undefined ? Math.min(clients, 100) : number('hosts', 1, Math.min(clients, 400)),
    rate: values.rate === undefined ? clients : number('rate', 1, 100_000),
    seconds,
    ramp: perhaps('ramp', seconds),
    seed: number('seed', 0, 1_000_000),
    gateways: number(values.gateways === undefined ? 'nodes' : 'gateways', 1, 16),
    actors: number(values.actors === undefined ? 'nodes' : 'actors', 1, 16),
    nats: number('nats', 1, 5),
    delay,
    jitter,
    loss: perhaps('loss', 100),
    clientMbit: values['client-mbit'] === undefined ? undefined : number('client-mbit', 0.01, 10_000),
    cpu: values.cpu === undefined ? undefined : number('cpu', 5, 100),
    out: values.out,
  };
}

function parse(argv: readonly string[]) {
  try {
    return parseArgs({ args: [...argv], options, allowPositionals: true });
  } catch (cause) {
    throw new LabUsageError((cause as Error).message);
  }
}
