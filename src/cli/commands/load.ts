import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { ScenarioFailed, runLoad } from '../../operations/load/run-load.ts';
import type { LoadOptions, LoadResult, Second } from '../../operations/load/run-load.ts';
import { loadScenario, placeOf, scenarios } from '../../operations/load/load-scenario.ts';
import { checkReachable } from '../../operations/load/target.ts';
import { readUrl } from '../terminal/gateway-url.ts';
import { openRecords } from '../../operations/load/records.ts';
import { secondLine, summaryLines } from '../output/load-report.ts';
import type { CommandContext } from '../command.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  name: 'load',
  summary: 'Drive a running system as many people would, and measure what they see.',
  options: {
    url: { placeholder: 'URL', description: 'of a gateway (default http://localhost:8080)' },
    scenario: { placeholder: 'NAME', description: 'one of those below, or a file of your own (default mix)' },
    follows: { placeholder: 'FILE', description: 'who follows whom, for the scenario replay: as starling import takes it' },
    posts: { placeholder: 'FILE', description: 'what people write, for the scenario replay' },
    users: { placeholder: 'NUMBER', description: 'who sign up (default 100)' },
    rate: { placeholder: 'NUMBER', description: 'turns per second of all users together (default as many as users)' },
    duration: { placeholder: 'SECONDS', description: 'after all have signed up (default 30)' },
    ramp: { placeholder: 'SECONDS', description: 'until the rate is reached (default a fifth of the duration)' },
    seed: { placeholder: 'NUMBER', description: 'the same seed gives the same people and turns (default 1)' },
    out: { placeholder: 'FILE', description: 'writes the results there, as JSON' },
    records: {
      placeholder: 'FOLDER',
      description: 'writes down what clients were told there, for starling verify --acknowledged … --pushes …',
    },
    part: {
      placeholder: 'PART',
      description:
        'such as 2/10: plays the second tenth of the users and the rate, and waits for a line on standard input after signing up, and before the turns begin',
    },
    json: { description: 'prints the results as JSON' },
  },
  notes: [
    ...Object.entries(scenarios).map(([name, { says }]) => `Scenario ${name}: ${says}.`),
    'Scenario replay: a network and posts out of your own files.',
    'Start a gateway on another machine, or one with --public-url, with --rates off: it would take these users for spammers.',
    'Turns come by a schedule, and latency counts from when a turn was due. Exit code: 0 measured, also with errors of the servers; 1 the scenario or the target failed.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const { terminal, clock, interrupts } = context;
  const { signal } = interrupts;
  const name = given.text['scenario'] ?? 'mix';
  const users = wholeNumber(given, 'users', 100, 1, 100_000);
  const seconds = wholeNumber(given, 'duration', 30, 1, 86_400);
  const about = {
    scenario: name,
    url: readUrl(given.text['url'] ?? 'http://localhost:8080'),
    users,
    rate: wholeNumber(given, 'rate', users, 1, 100_000),
    seed: wholeNumber(given, 'seed', 1, 0, 1_000_000),
  };
  const [part, parts] = readPart(given.text['part']);
  const first = Math.floor((users * (part - 1)) / parts);
  const scenario = await loadScenario(name, given.text, users);
  await checkReachable(about.url);
  const records = await openRecords(given.text['records']);
  const options: LoadOptions = {
    ...about,
    scenario,
    records,
    rate: about.rate / parts,
    part: { first, count: Math.floor((users * part) / parts) - first },
    durationMs: seconds * 1_000,
    rampMs: wholeNumber(given, 'ramp', Math.ceil(seconds / 5), 0, seconds) * 1_000,
  };
  const display = createProgressDisplay(terminal, clock);
  const onSignUp = (done: number) => display.show({ phase: 'signing up', done, total: options.part.count, unit: 'users' });
  const waitForOthers = async (line: string) => {
    display.finish();
    if (given.text['part'] === undefined) return;
    terminal.say(line);
    await lineOfInput(signal);
  };
  const everybodyHasSignedUp = () => waitForOthers('Everybody has signed up. It goes on with a line on standard input.');
  const everybodyIsThere = () => waitForOthers('Everybody is there. The turns begin with a line on standard input.');
  const onSecond = (second: Second) => {
    records?.second(second);
    display.finish();
    if (terminal.motion || second.at % 5 === 0) terminal.say(secondLine(second));
  };
  let result: LoadResult;
  try {
    result = await runLoad(options, { clock, signal, onSignUp, everybodyHasSignedUp, everybodyIsThere, onSecond });
  } catch (error) {
    if (!(error instanceof ScenarioFailed)) throw error;
    terminal.say(`${terminal.red('starling:')} ${name}: ${placeOf(error.cause, name)}`);
    return 1;
  } finally {
    display.finish();
    await records?.close();
  }
  const whole = { ...about, ...(signal.aborted && { stoppedEarly: true }), ...result };
  if (given.text['out'] !== undefined) await writeFile(given.text['out'], `${JSON.stringify(whole, undefined, 2)}\n`);
  if (given.switches.has('json')) terminal.print(JSON.stringify(whole, undefined, 2));
  else for (const line of summaryLines(result, terminal)) terminal.print(line);
  return signal.aborted ? 130 : 0;
}

/** @throws {UsageError} */
function readPart(text = '1/1'): [part: number, parts: number] {
  const [, part, parts] = (/^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? []).map(Number);
  if (part === undefined || parts === undefined || part < 1 || part > parts)
    throw new UsageError(`--part: "${text}" is no part such as 2/10`);
  return [part, parts];
}

async function lineOfInput(signal: AbortSignal): Promise<void> {
  const lines = createInterface({ input: process.stdin });
  await once(lines, 'line', { signal }).catch(() => undefined);
  lines.close();
}
