import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import {
  ScenarioFailed,
  actionsInFlightMax,
  runLoad,
  type LoadOptions,
  type LoadResult,
  type Second,
} from '../../operations/load/run-load.ts';
import { loadScenario, scenarios } from '../../operations/load/load-scenario.ts';
import { messageWithLocation } from '../../platform/module-errors.ts';
import { checkReachable } from '../../operations/load/target.ts';
import { parseGatewayUrl } from '../terminal/gateway-url.ts';
import { openRecords } from '../../operations/load/records.ts';
import { progressLine, summaryLines } from '../output/load-report.ts';
import type { CommandContext } from '../command.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';

export const spec: CommandSpec = {
  name: 'load',
  summary: 'Run a load test: simulate users against a running server, and measure latency and errors.',
  options: {
    url: { placeholder: 'URL', description: 'URL of a gateway (default http://localhost:8080)' },
    scenario: { placeholder: 'NAME', description: 'a built-in scenario (see below), or the path of your own scenario file (default mix)' },
    follows: { placeholder: 'FILE', description: 'follows for the replay scenario, in a format that "starling import" accepts' },
    posts: { placeholder: 'FILE', description: 'posts for the replay scenario' },
    users: { placeholder: 'NUMBER', description: 'number of simulated users (default 100)' },
    rate: { placeholder: 'NUMBER', description: 'total actions per second (default: one per user)' },
    duration: { placeholder: 'SECONDS', description: 'length of the test, starting when all users have signed up (default 30)' },
    ramp: { placeholder: 'SECONDS', description: 'time to ramp up to the full rate (default: a fifth of the duration)' },
    'warm-up': { placeholder: 'NUMBER', description: 'total actions to run before the test, without measuring them (default 0)' },
    'in-flight': {
      placeholder: 'NUMBER',
      description: `skip new actions while this many are unfinished in total (default ${actionsInFlightMax} in each part)`,
    },
    seed: { placeholder: 'NUMBER', description: 'random seed; the same seed produces the same users and actions (default 1)' },
    out: { placeholder: 'FILE', description: 'write the results to this JSON file' },
    records: {
      placeholder: 'FOLDER',
      description: 'record responses and subscription events in this folder, for "starling verify --acknowledged FILE --pushes FILE"',
    },
    part: {
      placeholder: 'PART',
      description:
        'run one part of a distributed test: 2/10 runs the second tenth of the users at a tenth of the rate. To let you synchronize the parts, the command waits for a line on standard input after sign-up and again before the test',
    },
    json: { description: 'print the results as JSON' },
  },
  notes: [
    ...Object.entries(scenarios).map(([name, { says }]) => `Scenario ${name}: ${says}.`),
    'Scenario replay: uses the follows and posts from your own files.',
    'If the gateway is on another machine or has --public-url, start it with --rates off. Otherwise the simulated users hit its rate limits.',
    'Actions start on a fixed schedule, and latency is measured from the scheduled time. The exit code is 0 if the test ran, even if the server returned errors, and 1 if the scenario failed or the server was unreachable.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const { terminal, clock, interrupts } = context;
  const { signal } = interrupts;
  const name = args.text['scenario'] ?? 'mix';
  const users = wholeNumber(args, 'users', 100, 1, 100_000);
  const seconds = wholeNumber(args, 'duration', 30, 1, 86_400);
  const parameters = {
    scenario: name,
    url: parseGatewayUrl(args.text['url'] ?? 'http://localhost:8080'),
    users,
    rate: wholeNumber(args, 'rate', users, 1, 100_000),
    seed: wholeNumber(args, 'seed', 1, 0, 1_000_000),
  };
  const [part, parts] = parsePart(args.text['part']);
  const first = Math.floor((users * (part - 1)) / parts);
  const scenario = await loadScenario(name, args.text, users);
  await checkReachable(parameters.url);
  const records = await openRecords(args.text['records']);
  const options: LoadOptions = {
    ...parameters,
    scenario,
    records,
    rate: parameters.rate / parts,
    part: { first, count: Math.floor((users * part) / parts) - first },
    durationMs: seconds * 1_000,
    rampMs: wholeNumber(args, 'ramp', Math.ceil(seconds / 5), 0, seconds) * 1_000,
    warmUpActions: wholeNumber(args, 'warm-up', 0, 0, 10_000_000) / parts,
    inFlightMax: wholeNumber(args, 'in-flight', actionsInFlightMax * parts, 1, actionsInFlightMax * parts) / parts,
  };
  const display = createProgressDisplay(terminal, clock);
  const onSignUp = (done: number) => display.show({ phase: 'signing up', done, total: options.part.count, unit: 'users' });
  const waitForOthers = async (line: string) => {
    display.finish();
    if (args.text['part'] === undefined) return;
    terminal.notice(line);
    await waitForInputLine(signal);
  };
  const waitForSignUps = () => waitForOthers('Everybody has signed up. Press Enter to continue.');
  const waitForSetup = () => waitForOthers('Everybody is there. Press Enter to start the test.');
  const onSecond = (second: Second) => {
    records?.second(second);
    display.finish();
    if (terminal.motion || second.at % 5 === 0) terminal.notice(progressLine(second));
  };
  let result: LoadResult;
  try {
    result = await runLoad(options, { clock, signal, onSignUp, waitForSignUps, waitForSetup, onSecond });
  } catch (error) {
    if (!(error instanceof ScenarioFailed)) throw error;
    terminal.notice(`${terminal.red('starling:')} ${name}: ${messageWithLocation(error.cause, name)}`);
    return 1;
  } finally {
    display.finish();
    await records?.close();
  }
  const report = { ...parameters, ...(signal.aborted && { stoppedEarly: true }), ...result };
  if (args.text['out'] !== undefined) await writeFile(args.text['out'], `${JSON.stringify(report, undefined, 2)}\n`);
  if (args.switches.has('json')) terminal.print(JSON.stringify(report, undefined, 2));
  else for (const line of summaryLines(result, terminal)) terminal.print(line);
  return signal.aborted ? 130 : 0;
}

/** @throws {UsageError} */
function parsePart(text = '1/1'): [part: number, parts: number] {
  const [, part, parts] = (/^(\d{1,5})\/(\d{1,5})$/.exec(text) ?? []).map(Number);
  if (part === undefined || parts === undefined || part < 1 || part > parts)
    throw new UsageError(`--part: "${text}" must have the form PART/TOTAL, such as 2/10`);
  return [part, parts];
}

async function waitForInputLine(signal: AbortSignal): Promise<void> {
  const lines = createInterface({ input: process.stdin });
  await once(lines, 'line', { signal }).catch(() => undefined);
  lines.close();
}
