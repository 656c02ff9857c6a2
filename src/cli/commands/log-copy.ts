import { isSettingGiven, readConfig } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { createLogger } from '../../platform/logger.ts';
import { describeState } from '../../network/state-tables.ts';
import { systemRandom } from '../../platform/random.ts';
import { serverSettings } from '../../config/settings.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import { compareLogs } from '../../operations/log-copy/compare-logs.ts';
import type { LogComparison } from '../../operations/log-copy/compare-logs.ts';
import { copySystem } from '../../operations/log-copy/copy-system.ts';
import type { CopiedSystem } from '../../operations/log-copy/copy-system.ts';
import { forgetDeleted } from '../../operations/log-copy/forget.ts';
import { addressForms, isSameLog, openLogToRead, parseLogAddress } from '../../operations/log-copy/log-address.ts';
import type { LogAddress, LogPorts } from '../../operations/log-copy/log-address.ts';
import type { JobContext } from '../../operations/jobs/context.ts';
import { createProgressDisplay } from '../terminal/progress.ts';

export const spec: CommandSpec = {
  name: 'log',
  summary: 'Copy an event log to another place, with the tables outside the log, the pictures and the site key.',
  positionals: [
    { name: 'copy', description: 'the only thing that can be done with a log' },
    { name: 'FROM', description: `${addressForms}; Starling may run on it` },
    { name: 'TO', description: 'the same form; empty, or begun by an earlier copy of FROM' },
  ],
  options: {
    verify: { description: 'compare the two logs event by event afterwards' },
    forget: {
      description:
        'leave out what was written in deleted posts and by deleted accounts, and former avatars and headers, unless an open report names it; TO must be empty',
    },
    'log-only': { description: 'copy only the log, without tables, pictures and site key' },
    'verify-only': { description: 'compare, and copy nothing; also where Starling runs on TO' },
  },
  settings: ['replicas', 'logLevel'],
  environment: [...serverSettings, 'media', 'siteKey'],
  meanings: {
    database: 'the database of FROM, if it is not embedded; otherwise, for a TO on servers, the empty database that receives the tables',
    media:
      'the picture store of FROM, if it is not in its data directory; otherwise, for a TO on servers, the store that receives the pictures',
    siteKey: 'the site key of FROM, if it is not in its data directory',
    nats: 'servers of jetstream:SPACE; several with commas between',
    eventStoreDb: 'server of eventstoredb:SPACE, as esdb://HOST:2113?tls=false',
  },
  notes: [
    'Deleted content stays in the log and in its backups. To erase it: stop Starling, copy the data directory with --forget into an empty one, and start on the copy. If you use DATABASE_URL, start the copy with a new, empty database. Check the copy with "starling verify --media", then remove the old directory, database and backups. Positions, ids, handles and times remain, and so does whatever an open report names: close it first.',
    `The tables outside the log hold: ${describeState()}. Each run replaces the tables of the previous run. A database that nodes have used is never changed.`,
    'Anything that could not be copied is listed after "NOT COPIED", with what to do. Keep FROM until you have dealt with these lines.',
    'Interrupted and run again, it goes on. Run again later, it adds what FROM has got since. Until it is complete, nothing starts on TO.',
    'Let only one of the two go on afterwards: where positions are kept, the same position would else name two events.',
    'Positions are kept between data directories and JetStream, so that cursors and read models stay valid. EventStoreDB gives positions of its own.',
    'Exit code: 0 done, also if a part was not copied for lack of a setting; 1 failed or, with --verify, different or missing in TO.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const [action, from, to] = given.positionals;
  if (action !== 'copy') throw new UsageError(`a log can be copied: starling log copy FROM TO, not "${action}"`);
  const config = readConfig(given.flags);
  const [source, target] = [parseLogAddress(from!, config), parseLogAddress(to!, config)];
  if (await isSameLog(source, target)) throw new UsageError('FROM and TO are the same log');
  const { terminal, clock, interrupts } = context;
  const ports: LogPorts = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  const display = createProgressDisplay(terminal, clock);
  const job: JobContext = { signal: interrupts.signal, report: display.show };
  const { log: whole, dense } = await openLogToRead(source, ports);
  try {
    const redacted = given.switches.has('forget') ? await forgetDeleted(whole, job) : undefined;
    const log = redacted ?? whole;
    let upTo = (await log.tail())?.position;
    if (!given.switches.has('verify-only')) {
      const plan = {
        from: source,
        to: target,
        sourceLogId: log.id,
        forgotten: redacted?.forgotten,
        databaseUrl: config.databaseUrl,
        // The defaults of these two refer to ./data, which may be neither FROM nor TO.
        media: isSettingGiven('media') ? config.media : undefined,
        siteKey: config.siteKey && 'hex' in config.siteKey ? config.siteKey.hex : undefined,
        ports,
        job,
      };
      const copied = await copySystem(log, plan, { dense, logOnly: given.switches.has('log-only') });
      display.finish();
      for (const line of describeCopy(copied, log.id, given.switches.has('forget'))) terminal.print(line);
      for (const { outcome, message } of copied.parts)
        terminal.print(outcome === 'done' ? message : `${terminal.bold('NOT COPIED:')} ${message}`);
      if (copied.parts.some(({ outcome }) => outcome === 'failed')) return 1;
      if (!given.switches.has('verify')) return 0;
      upTo = copied.upTo;
    }
    const comparison = await compareWith(target, log, upTo, ports, job);
    display.finish();
    for (const line of describeComparison(comparison)) terminal.print(line);
    return comparison.different + comparison.missing === 0 ? 0 : 1;
  } finally {
    display.finish();
    await whole.close();
  }
}

async function compareWith(
  address: LogAddress,
  from: EventLog,
  upTo: Position | undefined,
  ports: LogPorts,
  job: JobContext,
): Promise<LogComparison> {
  const { log: to } = await openLogToRead(address, ports);
  try {
    return await compareLogs(from, to, upTo, job);
  } finally {
    await to.close();
  }
}

function describeCopy({ copied, commits, id }: CopiedSystem, sourceId: LogId, forget: boolean): string[] {
  const ids =
    id === sourceId
      ? `Log id and positions are those of FROM (${id}): cursors and read models stay valid.`
      : `The copy has a log id of its own (${id}) and numbers its commits anew: cursors of FROM are refused, and read models are to be built anew.`;
  const what =
    copied === 0 ? `Complete: all ${count(commits)} commits are there.` : `Copied ${count(copied)} commits; ${count(commits)} are there.`;
  const again = forget ? 'if it runs, stop it, and copy once more into an empty place' : 'stop it, and run this command once more';
  const erased = forget ? ['Deleted content was left out, except what open reports name. --verify compares everything else.'] : [];
  return [what, ...erased, ids, `Whatever is written to FROM from now on is not in the copy: ${again} before TO takes over.`];
}

function describeComparison({ commits, events, different, missing, added, first }: LogComparison): string[] {
  const same = `Compared ${count(commits)} commits with ${count(events)} events`;
  const more = added === 0 ? [] : [`TO has ${count(added)} commits more, which came after the copy.`];
  if (different + missing === 0) return [`${same}: all are equal.`, ...more];
  return [`${same}: ${count(different)} DIFFER, ${count(missing)} are missing in TO. The first: ${first}.`, ...more];
}

function count(value: number): string {
  return value.toLocaleString('en-US');
}
