import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import type { EventLog } from '../../events/event-log.ts';
import { limits } from '../../config/limits.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { loadNetwork } from '../../node/network.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { serverSettings } from '../../config/settings.ts';
import { section, type Arguments, type CommandSpec } from '../terminal/arguments.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { CommandContext } from '../command.ts';
import { readSystemConfig } from '../system-config.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { reportOfDamage, type Report, type Section } from '../../operations/verify/findings.ts';
import { openSystem } from '../../operations/verify/open-system.ts';
import { readCommandRecords, readPushRecords } from '../../operations/verify/records.ts';
import { withLowPriority } from '../../operations/verify/low-priority.ts';
import { verifySystem, type System, type VerifyOptions } from '../../operations/verify/verify-system.ts';
import { wholeNumber } from '../terminal/whole-number.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { passkeyDomainWarnings } from '../../network/identity/passkeys/queries.ts';
import { OperationFailed } from '../../operations/runtime/operation-failed.ts';
import { damageOf } from '../../network/instance/damage/damage.ts';
import { describeRemedies } from '../../network/instance/damage/describe.ts';
import { damageIn, recordFindings } from '../../operations/verify/record-damage.ts';

export const spec: CommandSpec = {
  name: 'verify',
  summary: 'Check the event log and the read models for inconsistencies.',
  options: {
    users: {
      placeholder: 'NUMBER',
      description: `number of randomly chosen users whose home timelines are checked, up to ${limits.verifyEntriesPerUserMax} entries each (default ${limits.verifyUsersDefault})`,
    },
    seed: { placeholder: 'NUMBER', description: 'random seed for choosing those users (default 1)' },
    acknowledged: {
      placeholder: 'FILE',
      description: 'check the responses in this NDJSON file, from "starling load --records", against the event log',
    },
    pushes: {
      placeholder: 'FILE',
      description: 'check the subscription events in this NDJSON file, from "starling load --records", against the event log',
    },
    media: { description: 'also read all images, and list missing, corrupt and orphaned files' },
    json: { description: 'print the report as JSON' },
  },
  settings: ['data', 'log', 'space', 'publicUrl', 'extension', 'logLevel'],
  environment: [...serverSettings, 'media'],
  notes: [
    'Run this command after a crash, restore, migration or upgrade. It changes none of your data and uses one core at low priority, so Starling can keep running. It prints "sound" and exits with code 0 if it finds no problems. Otherwise it prints "NOT SOUND" with the remedy, and exits with code 1. "starling status" then shows the damage until it is repaired.',
    'The read models are rebuilt in temporary tables, which need as much disk space as the live tables. If the database is a read-only replica, or the role lacks the TEMPORARY privilege, the command starts its own PostgreSQL server in TMPDIR.',
    'Memory use does not grow with the log, because the command sorts on disk. It needs 0.3 KB per commit in the data directory, or else in TMPDIR.',
    'For a cluster, pass --log jetstream and set NATS_URL and DATABASE_URL. Without DATABASE_URL, only the event log is checked. For "starling cluster", it is enough to pass the directory of the cluster or of one node as --data.',
    'If the rows of deleted accounts are still being removed, the command waits. If Starling is not running to remove them, only the event log is checked.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const { terminal, clock, interrupts } = context;
  const config = await readSystemConfig(args);
  const sample = {
    users: wholeNumber(args, 'users', limits.verifyUsersDefault, 0, 9_999_999_999),
    seed: wholeNumber(args, 'seed', 1, 0, 2 ** 32 - 1),
  };
  const withMedia = args.switches.has('media');
  const { projections } = await loadNetwork(config);
  const logger = createLogger(config.logLevel);
  const display = createProgressDisplay(terminal, clock);
  const stack = createShutdownStack(logger);
  const startedAt = clock.monotonicMs();
  let system: System | undefined;

  async function conclude(report: Report): Promise<number> {
    display.finish();
    if (args.switches.has('json')) terminal.print(JSON.stringify(report, null, 2));
    else for (const line of table(report, terminal)) terminal.print(line);
    const dataDirectory = config.logEngine === 'lmdb' ? config.dataDirectory : undefined;
    await recordFindings(report, clock.monotonicMs() - startedAt, { ...system, dataDirectory, logger });
    return report.sound ? 0 : 1;
  }

  try {
    const { media, ...opened } = await openSystem(config, { clock, random: systemRandom, logger }, stack, { withMedia });
    if (withMedia && !media) throw new UsageError('--media needs STARLING_MEDIA, set to the same value as on the gateways');
    system = await withLowPriority(opened, config.dataDirectory, clock);
    const sort = {
      // TMPDIR is often in memory.
      folders: [config.dataDirectory, tmpdir()],
      onFull: () => logger.warn({}, 'sorting in memory because less than 1 GB of disk space is free: free some space or change TMPDIR'),
    };
    const options = { sample, projections, media, sort, ...(await readRecords(args, system.log)) };
    const report = await verifySystem(system, options, { signal: interrupts.signal, report: display.show });
    const exitCode = await conclude(report);
    if (config.publicUrl !== undefined && system.database && 'read models' in report.looked && !report.unreadableTables)
      for (const warning of await passkeyDomainWarnings(system.database, config.publicUrl)) logger.warn({}, warning);
    return exitCode;
  } catch (cause) {
    const damage = damageOf(cause);
    if (damage) return await conclude(reportOfDamage(damage));
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    throw new OperationFailed(
      cause.code,
      `cannot read the images (${cause.message}): check that the media store is available and that STARLING_MEDIA is correct`,
      {
        cause,
      },
    );
  } finally {
    display.finish();
    await stack.stop();
  }
}

async function readRecords({ text }: Arguments, log: EventLog): Promise<Pick<VerifyOptions, 'responses' | 'subscribers'>> {
  const { acknowledged, pushes } = text;
  return {
    ...(acknowledged !== undefined && { responses: readCommandRecords(resolve(acknowledged), log) }),
    ...(pushes !== undefined && { subscribers: await readPushRecords(resolve(pushes), log) }),
  };
}

function table(report: Report, terminal: Terminal): string[] {
  const { sound, postponed, uncheckedSchemas = [], looked, faults } = report;
  const lines: string[] = [];
  for (const name of new Set(faults.map((fault) => fault.section))) {
    lines.push(...section(headingOf(name, looked[name] ?? {}), faults.filter((fault) => fault.section === name).map(rowOf)));
  }
  const examples = faults.flatMap(({ section: name, says, count: number, examples: some }) =>
    number === 0
      ? []
      : ['', `${labelOf(name)}: ${says}${number > some.length ? `, the first ${some.length}` : ''}:`, ...some.map((each) => `  ${each}`)],
  );
  const reason = postponed
    ? 'rows of deleted accounts have not been removed yet. Start Starling so that it removes them, then verify again.'
    : 'there are no read models, or DATABASE_URL is not set.';
  const skipped = 'read models' in looked || !looked.log ? [] : ['', `Only the event log was checked: ${reason}`];
  const unchecked = uncheckedSchemas.flatMap((schema) => [
    '',
    `The extension tables in ${schema} were not checked: pass their module as --extension, while a node is updating them.`,
  ]);
  const damage = damageIn(report);
  const hasConsequences =
    damage.some(({ part }) => part === 'log') && faults.some((fault) => fault.section === 'read models' && fault.count > 0);
  const caveat = hasConsequences
    ? ['The read models may differ only because the log is damaged. Keep them, and verify again after the repair.']
    : [];
  const remedies = [...caveat, ...describeRemedies(damage)].flatMap((sentence) => ['', sentence]);
  return [
    ...lines.slice(1),
    ...examples,
    ...skipped,
    ...unchecked,
    ...remedies,
    '',
    sound ? terminal.bold('sound') : terminal.bold('NOT SOUND'),
  ];
}

/** The terminal's words for names that the JSON output must keep. */
const labels: Readonly<Record<string, string>> = { pictures: 'images', pushes: 'subscription events' };
const labelOf = (name: string): string => labels[name] ?? name;

/** Replaces the row count of each table with their total. Table names are the only facts without a space. */
function sumRows(facts: Readonly<Record<string, number>>): Record<string, number> {
  const entries = Object.entries(facts);
  const rows = entries.filter(([name]) => !name.includes(' ')).reduce((sum, [, value]) => sum + value, 0);
  return { rows, ...Object.fromEntries(entries.filter(([name]) => name.includes(' '))) };
}

function headingOf(name: Section, facts: Readonly<Record<string, number>>): string {
  const { 'of users': users, ...others } = name === 'read models' ? sumRows(facts) : facts;
  const words = Object.entries(others).map(([what, value]) => {
    if (what === 'users' && users !== undefined) return `${count(value)} of ${count(users)} users`;
    return what.endsWith('at commit') ? `${what} ${count(value)}` : `${count(value)} ${labelOf(what)}`;
  });
  return words.length === 0 ? labelOf(name) : `${labelOf(name)} (${words.join(', ')})`;
}

function rowOf({ says, count: number }: Report['faults'][number]): readonly [string, string] {
  return [says, count(number)];
}

function count(value: number): string {
  return value.toLocaleString('en-US');
}
