import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { readConfig } from '../../config/config.ts';
import type { Config } from '../../config/config.ts';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { logFolder, requireDataDirectory } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { EventLog } from '../../events/event-log.ts';
import { limits } from '../../config/limits.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { serverSettings } from '../../config/settings.ts';
import { section } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { localClusterSettings } from '../../operations/cluster/local-cluster.ts';
import type { CommandContext } from '../command.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import type { Terminal } from '../terminal/terminal.ts';
import type { Report, Section } from '../../operations/verify/findings.ts';
import { openSystem } from '../../operations/verify/open-system.ts';
import { readCommandRecords, readPushRecords } from '../../operations/verify/records.ts';
import { stepBack } from '../../operations/verify/step-back.ts';
import { verifySystem } from '../../operations/verify/verify-system.ts';
import type { VerifyOptions } from '../../operations/verify/verify-system.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { passkeyDomainWarnings } from '../../network/identity/passkeys/queries.ts';
import { JobFailed } from '../../operations/jobs/job-failed.ts';

export const spec: CommandSpec = {
  name: 'verify',
  summary: 'Read the event log and the read models, and count the faults in them. A sound system has none.',
  options: {
    users: {
      placeholder: 'NUMBER',
      description: `users whose home timelines are compared, the newest ${limits.verifyEntriesPerUserMax} entries, drawn by chance (default ${limits.verifyUsersDefault})`,
    },
    seed: { placeholder: 'NUMBER', description: 'of that chance (default 1)' },
    acknowledged: { placeholder: 'FILE', description: 'answers that clients got, to be held against the log; NDJSON' },
    pushes: { placeholder: 'FILE', description: 'what subscribers got, to be held against the log; NDJSON' },
    media: { description: 'read all pictures too, and name the files that are missing, damaged or known to nobody' },
    json: { description: 'as JSON, for programs' },
  },
  settings: ['data', 'log', 'space', 'publicUrl', 'logLevel'],
  environment: [...serverSettings, 'media'],
  notes: [
    'It changes nothing, and Starling may run meanwhile: it takes one core, at low priority. Run it after a crash, a restore, a move or an upgrade. Exit code: 0 sound, 1 something was found.',
    'It rebuilds the read models in temporary tables, which need as much room. With a read-only replica, or a role without the right TEMPORARY, it starts a PostgreSQL for them below TMPDIR.',
    'Its memory does not grow with the log: it sorts on disk, 0.3 KB a commit, in the data directory or else below TMPDIR.',
    'For a cluster, name the log and the database: --log jetstream with NATS_URL and DATABASE_URL. Without DATABASE_URL it reads the log alone. For "starling cluster", --data with its directory or that of a node is enough.',
    'It waits until the rows of deleted accounts are gone. Where Starling does not run, nobody removes them, and it reads the log alone.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const { terminal, clock, interrupts } = context;
  const config = await readSystemConfig(given);
  const sample = {
    users: wholeNumber(given, 'users', limits.verifyUsersDefault, 0, 9_999_999_999),
    seed: wholeNumber(given, 'seed', 1, 0, 2 ** 32 - 1),
  };
  const media = given.switches.has('media') ? config.media : undefined;
  if (given.switches.has('media') && !media) throw new UsageError('--media needs STARLING_MEDIA, as the gateways have it');
  const logger = createLogger(config.logLevel);
  const display = createProgressDisplay(terminal, clock);
  const stack = createShutdownStack(logger);
  try {
    const system = await stepBack(await openSystem(config, { clock, random: systemRandom, logger }, stack), config.dataDirectory, clock);
    const sort = {
      // TMPDIR is often in memory.
      folders: [config.dataDirectory, tmpdir()],
      onFull: () => logger.warn({}, 'less than 1 GB of disk is free, so verify sorts in memory: make room, or name another TMPDIR'),
    };
    const options = { sample, media, sort, ...(await readRecords(given, system.log)) };
    const report = await verifySystem(system, options, { signal: interrupts.signal, report: display.show });
    display.finish();
    if (given.switches.has('json')) terminal.print(JSON.stringify(report, null, 2));
    else for (const line of table(report, terminal)) terminal.print(line);
    if (config.publicUrl !== undefined && system.database && 'read models' in report.looked)
      for (const warning of await passkeyDomainWarnings(system.database, config.publicUrl)) logger.warn({}, warning);
    return report.sound ? 0 : 1;
  } catch (cause) {
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    throw new JobFailed(cause.code, `the pictures cannot be read (${cause.message}): bring their store back, or correct STARLING_MEDIA`, {
      cause,
    });
  } finally {
    display.finish();
    await stack.stop();
  }
}

/** @throws {DataDirectoryError} with the settings that are needed, if --data names a node whose log is on unknown servers. */
async function readSystemConfig({ flags }: Arguments): Promise<Config> {
  const config = readConfig(flags);
  const { logEngine, dataDirectory } = config;
  if (logEngine !== 'lmdb' || (await exists(join(dataDirectory, logFolder)))) return config;
  await requireDataDirectory(dataDirectory);
  const cluster = await localClusterSettings(dataDirectory);
  if (cluster) return readConfig({ ...cluster, ...flags });
  throw new DataDirectoryError(
    `there is no event log in ${dataDirectory}: for a node of a cluster, pass --log and --space, and set NATS_URL and DATABASE_URL as that node has them`,
  );
}

async function readRecords({ text }: Arguments, log: EventLog): Promise<Pick<VerifyOptions, 'answers' | 'subscribers'>> {
  const { acknowledged, pushes } = text;
  return {
    ...(acknowledged !== undefined && { answers: readCommandRecords(resolve(acknowledged), log) }),
    ...(pushes !== undefined && { subscribers: await readPushRecords(resolve(pushes), log) }),
  };
}

function table({ sound, postponed, looked, faults }: Report, terminal: Terminal): string[] {
  const lines: string[] = [];
  for (const name of new Set(faults.map((fault) => fault.section))) {
    lines.push(...section(headingOf(name, looked[name] ?? {}), faults.filter((fault) => fault.section === name).map(rowOf)));
  }
  const examples = faults.flatMap(({ section: name, says, count: number, examples: some }) =>
    number === 0
      ? []
      : ['', `${name}: ${says}${number > some.length ? `, the first ${some.length}` : ''}:`, ...some.map((each) => `  ${each}`)],
  );
  const why = postponed
    ? 'rows of deleted accounts are left, which go while Starling runs. Start it, and verify again.'
    : 'there are no read models, or DATABASE_URL does not say where.';
  const none = 'read models' in looked ? [] : ['', `Only the log was looked at: ${why}`];
  return [...lines.slice(1), ...examples, ...none, '', sound ? terminal.bold('sound') : terminal.bold('NOT SOUND')];
}

function headingOf(name: Section, facts: Readonly<Record<string, number>>): string {
  const { 'of users': users, ...others } = facts;
  const words = Object.entries(others).map(([what, value]) => {
    if (what === 'users' && users !== undefined) return `${count(value)} of ${count(users)} users`;
    return what.endsWith('at commit') ? `${what} ${count(value)}` : `${count(value)} ${what}`;
  });
  return `${name} (${words.join(', ')})`;
}

function rowOf({ says, count: number }: Report['faults'][number]): readonly [string, string] {
  return [says, count(number)];
}

function count(value: number): string {
  return value.toLocaleString('en-US');
}
