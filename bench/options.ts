import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { scenarioNames, defaultScenarios, type ScenarioName } from './scenarios.ts';
import { workloadNames, type Workload } from './traffic/workloads.ts';

export interface Options {
  readonly scenarios: readonly ScenarioName[];
  readonly data: string | undefined;
  readonly quick: boolean;
  readonly out: string | undefined;
  /** Whether the results go into `bench/results`. */
  readonly record: boolean;
  /** The absolute path of the checkout for `compare`. */
  readonly against: string | undefined;
  /** The part of `traffic` or `compare` to measure. */
  readonly only: readonly Workload[] | undefined;
  readonly help: boolean;
  readonly busyDay: {
    readonly people: number;
    readonly minutes: number;
    readonly rate: number | undefined;
    readonly keep: string | undefined;
  };
}

export const usage = `npm run bench [-- [options] SCENARIO…]

Measures Starling against its targets, relative to baselines from the same run. By default, runs all scenarios except the long ones.
Scenarios: ${scenarioNames.join(', ')}

  --data FOLDER   folder with follows.tsv.gz and posts.txt.gz (default STARLING_TEST_DATA, or else generated data)
  --quick         run a short smoke test, whose figures are not meaningful
  --out FOLDER    save each result here as it arrives
  --record        replace these scenarios' results in bench/results (the default without scenarios, --quick and --out)
  --help          show this help

For traffic and compare:
  --only LIST     measure only some of ${workloadNames.join(',')}

For compare:
  --against FOLDER  another checkout, installed and built

For busy-day:
  --people NUMBER   users in the generated network (default 137000); the import adds another 5%
  --minutes NUMBER  duration of the load (default 30)
  --rate NUMBER     actions per second (default half of the capacity, which is measured first)
  --keep FOLDER     keep the generated network for reuse, along with each run's data and records
`;

/** @throws with a usage message if an argument is invalid. */
export function parseOptions(argv: readonly string[]): Options {
  const { values, positionals } = parseArgs({
    args: [...argv],
    allowPositionals: true,
    options: {
      data: { type: 'string' },
      quick: { type: 'boolean' },
      out: { type: 'string' },
      record: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
      against: { type: 'string' },
      only: { type: 'string' },
      people: { type: 'string' },
      minutes: { type: 'string' },
      rate: { type: 'string' },
      keep: { type: 'string' },
    },
  });
  const unknown = positionals.filter((name) => !scenarioNames.includes(name as ScenarioName));
  if (unknown.length > 0) throw new Error(`unknown scenario ${unknown.join(', ')}: choose from ${scenarioNames.join(', ')}`);
  const against = values.against === undefined ? undefined : resolve(values.against);
  if (positionals.includes('compare') !== (against !== undefined)) throw new Error('use compare and --against FOLDER together');
  if (against !== undefined && !existsSync(resolve(against, 'dist')))
    throw new Error(`--against: ${against} is not a built checkout: run "npm ci" in it`);
  const only = values.only?.split(',');
  if (only?.some((name) => !workloadNames.includes(name as Workload))) throw new Error(`--only: choose from ${workloadNames.join(', ')}`);
  if (only && !positionals.includes('traffic') && !positionals.includes('compare')) throw new Error('use --only with traffic or compare');
  const scenarios = positionals.length === 0 ? defaultScenarios : scenarioNames.filter((name) => positionals.includes(name));
  if (values.record && (values.quick || only || scenarios.some((name) => !defaultScenarios.includes(name))))
    throw new Error('--record needs complete runs of default scenarios: leave out --quick, --only and the long scenarios');
  const count = (name: 'people' | 'minutes' | 'rate') => {
    const text = values[name];
    if (text !== undefined && !/^[1-9]\d*$/.test(text)) throw new Error(`--${name}: "${text}" is not a positive whole number`);
    return text === undefined ? undefined : Number(text);
  };
  return {
    scenarios,
    data: values.data,
    quick: values.quick ?? false,
    out: values.out,
    record: values.record ?? (positionals.length === 0 && !values.quick && values.out === undefined),
    against,
    only: only && workloadNames.filter((name) => only.includes(name)),
    help: values.help ?? false,
    busyDay: {
      people: count('people') ?? (values.quick ? 1_000 : 137_000),
      minutes: count('minutes') ?? (values.quick ? 2 : 30),
      rate: count('rate'),
      keep: values.keep === undefined ? undefined : resolve(values.keep),
    },
  };
}
