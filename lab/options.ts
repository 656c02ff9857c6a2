import { parseArgs } from 'node:util';
import { labScenarios } from './scenarios.ts';

export interface LabOptions {
  readonly scenario: string;
  readonly network: 'mininet' | 'none';
  readonly topology: string;
  /** The number of users, spread over the client hosts. */
  readonly clients: number;
  readonly hosts: number;
  readonly rate: number;
  readonly seconds: number;
  /** The ramp-up time, in seconds. */
  readonly ramp: number | undefined;
  /** The actions for each of the `serversUnderTest` before the measurement, during which no CPU limit applies. */
  readonly warmUp: number | undefined;
  /** The most unfinished actions for each of the `serversUnderTest`. */
  readonly inFlight: number | undefined;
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
  /** These override `cpu` for one role. */
  readonly gatewayCpu: number | undefined;
  readonly actorCpu: number | undefined;
  /** How many times each variant runs. */
  readonly repeat: number;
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
  'warm-up': { type: 'string' },
  'in-flight': { type: 'string' },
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
  'gateway-cpu': { type: 'string' },
  'actor-cpu': { type: 'string' },
  repeat: { type: 'string', default: '1' },
  out: { type: 'string', default: 'lab-results' },
  help: { type: 'boolean' },
} as const;

/** The defaults in `lab/mininet/topologies.py`. */
const delays = { tree: 0, 'two-sites': 20 };

export const usage = `npm run lab -- SCENARIO [OPTIONS]       run an experiment and write its report to lab-results/
npm run lab -- compare RUN RUN          compare two runs
npm run lab -- pages [PAGE...]          regenerate the pages in docs/lab; --old-runs reuses their last results;
                                        other options apply to the runs, such as --clients 50 on a small machine

${Object.entries(labScenarios)
  .map(([name, { says }]) => `  ${name.padEnd(20)} ${says}`)
  .join('\n')}
  ./FILE.ts            a custom scenario (see docs/lab/load-testing.md)

  --topology NAME      tree (default) or two-sites
  --clients NUMBER     users (default 100), spread over --hosts hosts (default one per user, up to 100)
  --rate NUMBER        total actions per second (default one per user)
  --duration SECONDS   default 40
  --ramp SECONDS       time to reach the full rate (default a fifth of the duration)
  --warm-up NUMBER     actions per gateway to run before the measurement, without CPU limits (default 0)
  --in-flight NUMBER   skip new actions while this many per gateway are unfinished; with a high --rate, this measures capacity
  --seed NUMBER        the same seed gives the same users, actions and faults (default 1)
  --nodes NUMBER       number of gateways and of actor nodes (default 2); or set --gateways and --actors
  --nats NUMBER        NATS servers (default 1)
  --cpu PERCENT        limit each gateway and actor node to this share of a core during the load
  --gateway-cpu, --actor-cpu PERCENT   the same limit for one role; it overrides --cpu
                       if only the actor nodes are limited, --warm-up and --in-flight count per actor node
  --delay, --jitter MS, --loss PERCENT, --client-mbit NUMBER   shape the client links; with two-sites, the first three shape the link between the sites
  --network none       run on loopback, without Mininet, root or link faults
  --repeat NUMBER      run every combination this many times in alternating order, and report the median and range (default 1)
  --out FOLDER         default lab-results

Pass a list, such as --loss 0,1,5, to run once for each value and get a table of the results.`;

/** @throws {LabUsageError} */
export function readOptions(argv: readonly string[]): LabOptions | undefined {
  const { values, positionals } = parse(argv);
  const [scenario, unexpected] = positionals;
  if (unexpected !== undefined) throw new LabUsageError(`unexpected argument "${unexpected}": only the scenario is given without --`);
  if (values.help || scenario === undefined) return undefined;
  if (!/[./]/.test(scenario) && !Object.hasOwn(labScenarios, scenario))
    throw new LabUsageError(`there is no scenario "${scenario}": choose one of ${Object.keys(labScenarios).join(', ')}`);
  const { network, topology } = values;
  if (network !== 'mininet' && network !== 'none') throw new LabUsageError('--network must be mininet or none');
  if (topology !== 'tree' && topology !== 'two-sites') throw new LabUsageError('--topology must be tree or two-sites');
  const number = (name: keyof typeof values, min: number, max: number): number => {
    const value = Number(values[name]);
    if (!(value >= min && value <= max))
      throw new LabUsageError(`--${name}: "${String(values[name])}" is not a number from ${min} to ${max}`);
    return value;
  };
  const optionalNumber = (name: keyof typeof values, max: number) => (values[name] === undefined ? undefined : number(name, 0, max));
  const cpuPercent = (name: keyof typeof values) => (values[name] === undefined ? undefined : number(name, 5, 100));
  const [delay, jitter] = [optionalNumber('delay', 10_000), optionalNumber('jitter', 10_000)];
  const meanDelay = delay ?? delays[topology];
  // A scenario may set its own delay for each link.
  if (jitter !== undefined && jitter > meanDelay && labScenarios[scenario]?.lines === undefined)
    throw new LabUsageError(`--jitter ${jitter} needs a --delay of at least ${jitter}, because the delay cannot become negative`);
  const clients = number('clients', 1, 100_000);
  const seconds = number('duration', 5, 3_600);
  const repeat = number('repeat', 1, 100);
  if (!Number.isInteger(repeat)) throw new LabUsageError(`--repeat: "${values.repeat}" is not a whole number`);
  return {
    scenario,
    network,
    topology,
    clients,
    hosts: values.hosts === undefined ? Math.min(clients, 100) : number('hosts', 1, Math.min(clients, 400)),
    rate: values.rate === undefined ? clients : number('rate', 1, 100_000),
    seconds,
    ramp: optionalNumber('ramp', seconds),
    warmUp: optionalNumber('warm-up', 100_000),
    inFlight: values['in-flight'] === undefined ? undefined : number('in-flight', 1, 1_000),
    seed: number('seed', 0, 1_000_000),
    gateways: number(values.gateways === undefined ? 'nodes' : 'gateways', 1, 16),
    actors: number(values.actors === undefined ? 'nodes' : 'actors', 1, 16),
    nats: number('nats', 1, 5),
    delay,
    jitter,
    loss: optionalNumber('loss', 100),
    clientMbit: values['client-mbit'] === undefined ? undefined : number('client-mbit', 0.01, 10_000),
    cpu: cpuPercent('cpu'),
    gatewayCpu: cpuPercent('gateway-cpu'),
    actorCpu: cpuPercent('actor-cpu'),
    repeat,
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
