import { limits } from '../../config/limits.ts';
import { UsageError } from '../../config/usage-error.ts';
import type { EventLog } from '../../events/event-log.ts';
import { parseUserId, userIdOf, userStreamOf, streamOwner, type UserId } from '../../events/ids.ts';
import { openEventFeed } from '../../network/event-feed.ts';
import { parseAccountInput } from '../../network/model/lookups.ts';
import { FeedError } from '../../network/reporting/event-feed/feed-error.ts';
import { configuredLog, openLogToRead } from '../../operations/log-copy/log-address.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { escapeJsonControls } from '../../text/control-characters.ts';
import { systemSettings, type CommandContext } from '../command.ts';
import { readSystemConfig } from '../system-config.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { readCommits } from '../../operations/log-copy/read-commits.ts';

export const spec: CommandSpec = {
  name: 'events',
  summary: 'Print the event feed as one JSON object per line, oldest first.',
  options: {
    user: { placeholder: 'HANDLE', description: 'print only the events of the user with this handle, id or external id' },
    types: { placeholder: 'TYPES', description: 'print only these comma-separated types, such as post.created,post.deleted' },
    after: { placeholder: 'ID', description: 'start after the event with this id, or pass "now" to skip all existing events' },
    follow: { description: 'keep printing new events until interrupted' },
    internal: { description: "also list users' private events, except direct messages, by internal name and without data" },
  },
  ...systemSettings,
  notes: [
    'The command only reads the event log, so Starling can be running or stopped. See docs/reference/events.md for the types.',
    'For a cluster, pass --log jetstream and set NATS_URL. For "starling cluster", it is enough to pass its directory as --data.',
  ],
};

export async function run(args: Arguments, { clock, interrupts: { signal } }: CommandContext): Promise<number> {
  const { text, switches } = args;
  const config = await readSystemConfig(args, { logLevel: 'warn' });
  const { log } = await openLogToRead(configuredLog(config), { clock, random: systemRandom, logger: createLogger(config.logLevel) });
  const feed = openEventFeed({ log, clock }, { internal: switches.has('internal') });
  try {
    const userId = text['user'] === undefined ? undefined : await findUser(log, text['user'], signal);
    const types = text['types']?.split(',').map((type) => type.trim());
    const follows = switches.has('follow');
    let after = text['after'];
    while (!signal.aborted) {
      const page = await feed.read({ after, types, userId, waitMs: follows ? limits.feedWaitSecondsMax * 1_000 : 0, signal });
      const isOpen = await writeLines(page.events.map(escapeJsonControls));
      if (!isOpen || (!follows && !page.hasMore && !signal.aborted)) return 0;
      after = page.next;
    }
    return follows ? 0 : 130;
  } catch (error) {
    throw error instanceof FeedError ? new UsageError(error.message) : error;
  } finally {
    await feed.close();
    await log.close();
  }
}

async function findUser(log: EventLog, text: string, signal: AbortSignal): Promise<UserId> {
  const handle = parseAccountInput(text);
  const userId = parseUserId(text) ?? (handle && userIdOf(handle, log.namespace));
  if (userId && (await log.head(userStreamOf(userId))) !== 'no-stream') return userId;
  const linkedId = await findLinkedUser(log, text, signal);
  if (linkedId === undefined) throw new UsageError(`no user has the handle, id or external id "${text}"`);
  return linkedId;
}

/** The command has no database, so this scans the log. A deleted user may have returned, so the last link wins. */
async function findLinkedUser(log: EventLog, externalId: string, signal: AbortSignal): Promise<UserId | undefined> {
  let userId: UserId | undefined;
  for await (const batch of readCommits(log, 'start', (await log.tail())?.position.commit ?? 0, signal))
    for (const { stream, events } of batch)
      if (events.some((event) => event.type === 'ExternalIdLinked' && event.externalId === externalId)) userId = streamOwner(stream);
  return userId;
}

/** Waits for a slow reader. Returns false if the reader has closed the pipe, as `head` does. */
function writeLines(lines: readonly string[]): Promise<boolean> {
  return new Promise((resolve, reject) => {
    process.stdout.write(lines.map((line) => `${line}\n`).join(''), (error?: NodeJS.ErrnoException | null) => {
      if (error && error.code !== 'EPIPE' && error.code !== 'ECONNRESET') reject(error);
      else resolve(!error);
    });
  });
}
