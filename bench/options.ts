import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { scenarioNames, usualScenarios } from './scenarios.ts';
import type { ScenarioName } from './scenarios.ts';

export interface Options {
  readonly scenarios: readonly ScenarioName[];
  readonly data: string | undefined;
  readonly quick: boolean;
  readonly out: string | undefined;
  readonly help: boolean;
  readonly busyDay: {
    readonly people: number;
    readonly minutes: number;
    readonly rate: number | undefined;
    readonly keep: string | undefined;
  };
}

export const usage = `npm run bench [-- [options] SCENARIO…]

Measures Starling against its targets, each scenario beside a floor of the same run. Without a scenario: all but the long ones.
Scenarios: ${scenarioNames.join(', ')}

  --data FOLDER   folder of follows.tsv.gz and posts.txt.gz (else STARLING_TEST_DATA, else ../shared/data, else a generated population)
  --quick         small and short: shows that everything runs; the figures mean little
  --out FOLDER    where JSON and SVG go (a run of everything: bench/results; else nowhere)
  --help          this text

For busy-day:
  --people NUMBER   of the generated network (137000); a twentieth as many are imported
  --minutes NUMBER  under load (30)
  --rate NUMBER     turns a second (half of the full load, which is measured first)
  --keep FOLDER     keeps the generated network for later runs, and the data and records of each
`;

/** @throws with a sentence for the user when an argument is not known. */
export function parseOptions(argv: readonly string[]): Options {
  const { values, positionals } = parseArgs({
    args: [...argv],
    allowPositionals: true,
    options: {
      data: { type: 'string' },
      quick: { type: 'boolean' },
      out: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
      people: { type: 'string' },
      minutes: { type: 'string' },
      rate: { type: 'string' },
      keep: { type: 'string' },
    },
  });
  const unknown = positionals.filter((name) => !scenarioNames.includes(name as ScenarioName));
  if (unknown.length > 0) throw new Error(`no scenario is called ${unknown.join(', ')}; there are ${scenarioNames.join(', ')}`);
  const count = (name: 'people' | 'minutes' | 'rate') => {
    const text = values[name];
    if (text !== undefined && !/^[1-9]\d*$/.test(text)) throw new Error(`--${name}: "${text}" is no whole number above 0`);
    return text === undefined ? undefined : Number(text);
  };
  return {
    scenarios: positionals.length === 0 ? usualScenarios : scenarioNames.filter((name) => positionals.includes(name)),
    data: values.data,
    quick: values.quick ?? false,
    out: values.out,
    help: values.help ?? false,
    busyDay: {
      people: count('people') ?? (values.quick ? 1_000 : 137_000),
      minutes: count('minutes') ?? (values.quick ? 2 : 30),
      rate: count('rate'),
      keep: values.keep === undefined ? undefined : resolve(values.keep),
    },
  };
}
