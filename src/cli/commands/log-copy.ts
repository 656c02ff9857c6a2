import { readConfig } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { serverSettings } from '../../config/settings.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import { compareLogs, type LogComparison } from '../../operations/log-copy/compare-logs.ts';
import { copySystem, type CopiedSystem } from '../../operations/log-copy/copy-system.ts';
import { redactDeleted, type Redactions } from '../../operations/log-copy/forget.ts';
import {
  addressForms,
  isSameLog,
  openLogToRead,
  parseLogAddress,
  type LogAddress,
  type LogPorts,
} from '../../operations/log-copy/log-address.ts';
import type { OperationContext } from '../../operations/runtime/context.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import { counted } from '../../text/counted.ts';
import { givenSettings } from '../../operations/log-copy/system-location.ts';
import { startCommand } from '../output/start-command.ts';
import { describeHold } from '../output/erasure.ts';
import { nameHold } from '../../operations/erase/summary.ts';
import { recallForReading } from '../../operations/remembered-settings/recall-for-reading.ts';

export const spec: CommandSpec = {
  name: 'log copy',
  summary: 'Copy an event log to another location or engine, together with the state tables, images and site key.',
  positionals: [
    { name: 'FROM', description: `the source, which can be in use: ${addressForms}` },
    { name: 'TO', description: 'the target, in the same format; it must be empty or contain an earlier copy of FROM' },
  ],
  options: {
    verify: { description: 'compare the two logs event by event after copying' },
    forget: {
      description:
        'erase from the copy what "starling erase --grace 0" would erase, and list what is kept for reports and appeals. TO must be empty',
    },
    'log-only': { description: 'copy only the event log, without the state tables, images and site key' },
    'verify-only': { description: 'compare the logs without copying; TO can be in use' },
  },
  settings: ['replicas', 'logLevel'],
  environment: [...serverSettings, 'media', 'siteKey'],
  settingDescriptions: {
    database:
      "the source's database, if it is external. When you move from the embedded PostgreSQL to a JetStream or EventStoreDB log, set it to the target's empty database instead",
    media:
      "FROM's media store. If FROM has its images in its data directory and TO is on JetStream or EventStoreDB, this is instead the store that receives the images",
    siteKey: "FROM's site key, if it is not in the data directory",
    nats: 'comma-separated URLs of the NATS servers for jetstream:SPACE',
    eventStoreDb: 'the server for eventstoredb:SPACE, such as esdb://HOST:2113?tls=false',
  },
  notes: [
    'To move a site, prefer "starling move", which never skips a part and verifies all of them.',
    'To erase deleted content without "starling erase", stop Starling, run "starling log copy OLD NEW --forget" with an empty directory NEW, and start Starling on NEW. If you use DATABASE_URL, give the copy a new, empty database. Check the copy with "starling verify --media", then remove the old directory, database and backups. Positions, ids, handles and timestamps are not erased. Neither is the evidence for an open report or a possible appeal.',
    'The state tables contain data such as sessions and read markers (see docs/reference/data.md). Each run replaces the tables that the previous run copied. The command never changes a database that a node has used.',
    'Anything that could not be copied is listed after "NOT COPIED", with instructions. Keep FROM until you have dealt with these lines.',
    'Run the command again to resume an interrupted copy, or to add the commits that FROM has received since. If FROM has erased content that TO still contains, the command fails, and you need an empty TO. Starling does not start on an incomplete copy.',
    'After the final copy, write to only one of the two logs. Otherwise the same position could refer to two different events.',
    'Copies between data directories and JetStream preserve positions, so cursors and read models stay valid. EventStoreDB assigns its own positions.',
    'The exit code is 0 on success, even if a part was skipped because a setting was missing. It is 1 if the copy failed, or if the comparison found different or missing commits.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const [from, to] = args.positionals;
  const config = readConfig(args.flags);
  const [source, target] = [parseLogAddress(from!, config), parseLogAddress(to!, config)];
  if (await isSameLog(source, target)) throw new UsageError('FROM and TO are the same log');
  const { terminal, clock, interrupts } = context;
  const ports: LogPorts = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  const display = createProgressDisplay(terminal, clock);
  const operation: OperationContext = { signal: interrupts.signal, report: display.show };
  const { log: original, dense } = await openLogToRead(source, ports);
  try {
    const redacted = args.switches.has('forget') ? await redactDeleted(original, operation, clock.now()) : undefined;
    const log = redacted ?? original;
    let upTo = (await log.tail())?.position;
    if (!args.switches.has('verify-only')) {
      const logOnly = args.switches.has('log-only');
      const recalled = logOnly ? {} : await recallForReading(config, { log: original, address: source }, ['database', 'media', 'siteKey']);
      const plan = {
        from: source,
        to: target,
        sourceLogId: log.id,
        redactions: redacted?.redactions,
        ...givenSettings(config),
        ...recalled,
        ports,
        operation,
      };
      const copied = await copySystem(log, plan, { dense, logOnly });
      display.finish();
      for (const line of describeCopy(copied, log.id, redacted?.redactions)) terminal.print(line);
      for (const { outcome, message } of copied.parts)
        terminal.print(outcome === 'done' ? message : `${terminal.bold('NOT COPIED:')} ${message}`);
      if (copied.parts.some(({ outcome }) => outcome === 'failed')) return 1;
      if (target.engine !== 'eventstoredb') terminal.print(`To start on the copy, add your settings to: ${startCommand(target, ['log'])}`);
      if (!args.switches.has('verify')) return 0;
      upTo = copied.upTo;
    }
    const comparison = await compareWith(target, log, upTo, ports, operation);
    display.finish();
    for (const line of describeComparison(comparison)) terminal.print(line);
    return comparison.different + comparison.missing === 0 ? 0 : 1;
  } finally {
    display.finish();
    await original.close();
  }
}

async function compareWith(
  address: LogAddress,
  from: EventLog,
  upTo: Position | undefined,
  ports: LogPorts,
  operation: OperationContext,
): Promise<LogComparison> {
  const { log: to } = await openLogToRead(address, ports);
  try {
    return await compareLogs(from, to, upTo, operation);
  } finally {
    await to.close();
  }
}

function describeCopy({ copied, commits, id }: CopiedSystem, sourceId: LogId, redactions: Redactions | undefined): string[] {
  const ids =
    id === sourceId
      ? `The copy has the same log id (${id}) and positions as FROM, so cursors and read models stay valid.`
      : `The copy has a new log id (${id}) and new positions. It rejects cursors from FROM, and its read models must be rebuilt.`;
  const summary =
    copied === 0
      ? `Nothing to copy: TO already has all ${counted(commits, 'commit')}.`
      : `Copied ${counted(copied, 'commit')}; TO now has ${count(commits)}.`;
  const advice = redactions ? 'stop it and copy again to an empty target' : 'stop it and run this command again';
  const erased = redactions ? ['Deleted content was erased from the copy. --verify compares everything else.'] : [];
  const holds = redactions?.holds().map((hold) => `Kept for moderation: ${describeHold(nameHold(hold, null))}.`) ?? [];
  return [
    summary,
    ...erased,
    ...holds,
    ids,
    `Later writes to FROM are not in the copy. If Starling is running on FROM, ${advice} before you switch to TO.`,
  ];
}

function describeComparison({ commits, events, different, missing, added, firstDifference }: LogComparison): string[] {
  const compared = `Compared ${counted(commits, 'commit')} with ${counted(events, 'event')}`;
  const more = added === 0 ? [] : [`TO has ${count(added)} more commits, which were written after the copy.`];
  if (different + missing === 0) return [`${compared}: all are equal.`, ...more];
  return [`${compared}: ${count(different)} DIFFER, ${count(missing)} are missing in TO. First mismatch: ${firstDifference}.`, ...more];
}

function count(value: number): string {
  return value.toLocaleString('en-US');
}
