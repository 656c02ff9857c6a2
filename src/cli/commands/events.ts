import { limits } from '../../config/limits.ts';
import { UsageError } from '../../config/usage-error.ts';
import { openEventFeed } from '../../network/event-feed.ts';
import { FeedError } from '../../network/integration/event-feed/feed-error.ts';
import { findUser } from '../../operations/commits/find-streams.ts';
import { configuredLog, openLogToRead } from '../../operations/log-copy/log-address.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { escapeJsonControls } from '../../text/control-characters.ts';
import { systemSettings, type CommandContext } from '../command.ts';
import { readSystemConfig } from '../system-config.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { writeLines } from '../terminal/write-lines.ts';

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
