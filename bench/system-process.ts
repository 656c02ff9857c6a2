import { live } from '../src/network/model/sql/live-schema.ts';
import type { LocalNode } from '../src/operations/run-node.ts';
import type { Page } from '../src/projections/pages.ts';
import type { PostRow } from '../src/network/model/rows/post-row.ts';
import type { UserId } from '../src/events/ids.ts';
import { memoryAfterCollection } from '../test/support/heap.ts';
import { positionParameter } from '../src/events/position.ts';
import { eventually } from '../test/support/wait-for.ts';
import { built } from './built.ts';
import { serveCalls, reportProgress } from './calls.ts';
import { startConstantGateway, type ConstantGateway } from './constant-gateway.ts';
import { measureCopyBaseline, type CopyBaseline } from './copy-baseline.ts';
import { deleteContent } from './erasure/deletions.ts';
import { timeErasure } from './erasure/timed-erasure.ts';
import { addRemoteFollowers, type RemoteFollowers } from './federation/followers.ts';
import { measureLogBaseline } from './log-baseline.ts';
import type { Sample } from './measure/sides.ts';
import { statementCalls } from './measure/statements.ts';
import type { UserSession } from './testbed.ts';
import { eventTypes } from '../src/network/events.ts';
import { projections } from '../src/network/tables.ts';
import { isInactive } from '../src/network/visibility/accounts-sql.ts';
import { isRevoked } from '../src/network/identity/accounts/ended-sessions.ts';
import { addChannels } from './channel-load.ts';
import { addHistory, type HistorySizes } from './traffic/history.ts';
import type { SiteData } from './traffic/site-data.ts';
import { addNotifications } from './notification-load.ts';

// The system under test: the equivalent of `starling start`, plus the baseline gateway.

let own: LocalNode | undefined;
let constant: ConstantGateway | undefined;

const running = () => {
  if (own === undefined) throw new Error('the system was not started');
  return own;
};

/** The embedded log numbers its commits without gaps. */
const commitCount = async () => (await running().node.log.tail())?.position.commit ?? 0;

/** Connection settings for the system's PostgreSQL. */
export interface DatabaseAddress {
  readonly host: string;
  readonly user: string;
  readonly database: string;
}

async function findDatabase(): Promise<DatabaseAddress> {
  const found = await running().node.readSide!.database.query<DatabaseAddress>({
    text: `select split_part(current_setting('unix_socket_directories'), ',', 1) as host, current_user as user, current_database() as database`,
  });
  return found[0]!;
}

interface StartOptions {
  readonly directory: string;
  readonly env?: Readonly<Record<string, string>>;
}

const handlers = {
  ...statementCalls,

  /** `env` contains additional settings, as environment variables. */
  async start({ directory, env = {} }: StartOptions): Promise<{ port: number; baselinePort: number }> {
    const { readConfig } = await built('dist/config/config.js');
    const { createLogger } = await built('dist/platform/logger.js');
    const { runNode } = await built('dist/operations/run-node.js');
    // The OpenTelemetry SDK reads the environment of the process.
    Object.assign(process.env, env);
    const config = readConfig({ data: directory, port: env['STARLING_PORT'] ?? '0', label: 'bench' }, env);
    own = await runNode(config, config.roles, createLogger('warn'));
    constant = await startConstantGateway(own.node);
    return { port: Number(new URL(own.node.url!).port), baselinePort: constant.port };
  },

  /** Runs the import job. It is timed from the first command to the last reply, which excludes file validation. */
  async importFiles(input: { follows: string; posts?: string; inFlight: number }): Promise<{ commands: number; seconds: number }> {
    let startedAt = 0;
    let finishedAt = 0;
    const summary = (await running().runOperation(
      { job: 'import', arguments: { follows: input.follows, posts: input.posts, inFlight: input.inFlight } },
      {
        signal: new AbortController().signal,
        report({ phase, done, total, unit }) {
          if (unit === 'commands') {
            startedAt ||= performance.now();
            if (phase === 'posts' && done === total) finishedAt = performance.now();
          }
          if (total > 0 && done % 8_192 === 0)
            reportProgress(`import: ${phase} ${done.toLocaleString('en-US')} of ${total.toLocaleString('en-US')}`);
        },
      },
    )) as { users: number; follows: number; posts: number };
    return { commands: summary.users + summary.follows + summary.posts, seconds: (finishedAt - startedAt) / 1_000 };
  },

  /** Resolves when all projections have reached the head of the log. */
  async caughtUp(): Promise<void> {
    const { log, readSide } = running().node;
    const tail = await log.tail();
    if (tail === undefined) return;
    const reached = await readSide!.caughtUp.waitFor(
      projections.map(({ name }) => name),
      tail.position,
      10 * 60_000,
    );
    if (!reached) throw new Error('the projections did not catch up in ten minutes');
  },

  addRemoteFollowers: (input: RemoteFollowers): Promise<void> => addRemoteFollowers(running().node, input),

  /** Resolves when the outbox has read the whole log and sent everything, and no fetch is due. */
  async delivered(): Promise<void> {
    const { log, readSide } = running().node;
    const idle = {
      text: `select from starling.federation_checkpoints where place >= $1 and not exists (select from starling.federation_deliveries)
        and not exists (select from starling.federation_tasks where due_at <= now())`,
      values: [positionParameter((await log.tail())!.position)],
    };
    await eventually(async () => (await readSide!.database.query(idle)).length > 0, 'the outbox is empty', 5 * 60_000, 100);
  },

  /** Vacuums now. Otherwise autovacuum would start within 15 seconds and affect only some rounds of the next measurement. */
  async vacuumed(): Promise<void> {
    const { database } = running().node.readSide!;
    const tables = await database.query<{ name: string }>({
      text: `select format('%I.%I', schemaname, tablename) as name from pg_tables where schemaname in (select unnest($1::text[]))`,
      values: [projections.map(({ schema }) => schema)],
    });
    for (const { name } of tables) await database.query({ text: `vacuum (analyze) ${name}` });
  },

  /** Appends the log's exact bytes to a plain LMDB database. */
  async logBaseline({ folder, inFlight }: { folder: string; inFlight: number }): Promise<Sample> {
    const { encodeCommit } = await built('dist/events/codec.js');
    const { log } = running().node;
    const commits: Uint8Array[] = [];
    const reading = new AbortController();
    for await (const batch of log.subscribe('start', reading.signal)) {
      for (const commit of batch) commits.push(encodeCommit(commit, eventTypes));
      if (commits.length >= (await commitCount())) reading.abort();
    }
    return measureLogBaseline({ folder, commits, inFlight });
  },

  /** Reads and decodes the whole log. Returns the number of events. */
  async readLog(): Promise<number> {
    const last = await commitCount();
    let events = 0;
    for await (const batch of running().node.log.subscribe('start', new AbortController().signal)) {
      for (const commit of batch) events += commit.events.length;
      if (batch.at(-1)!.commit >= last) break;
    }
    return events;
  },

  async liveBytes(): Promise<number> {
    const { heapUsed, arrayBuffers } = memoryAfterCollection();
    return heapUsed + arrayBuffers;
  },

  async eventCount(): Promise<number> {
    return commitCount();
  },

  /** A session for each user, or for some of them, in the order in which they registered. */
  async openSessions({ usersMax, handles }: { usersMax?: number; handles?: readonly string[] }): Promise<UserSession[]> {
    const { createPostgresSessions } = await built('dist/gateway/sessions/sessions-postgres.js');
    const { node } = running();
    // Sample evenly, because the earliest users are not typical.
    const users = await node.readSide!.database.query<{ id: UserId; handle: string }>({
      text: `select id, handle from (select id, handle, row_number() over (order by place) as place, count(*) over () as users from ${live}.users
               where not ${isInactive('users.id')} and ($2::text[] is null or handle in (select unnest($2)))) as ranked
             where $1::int is null or place % greatest(1, users / $1::int) = 0 order by place limit $1::int`,
      values: [usersMax ?? null, handles ?? null],
    });
    const sessions = createPostgresSessions({ isRevoked, ...node, ...node.readSide! });
    try {
      const opened: UserSession[] = [];
      for (let from = 0; from < users.length; from += 64) {
        const batch = users.slice(from, from + 64);
        opened.push(...(await Promise.all(batch.map(async ({ id, handle }) => ({ handle, token: (await sessions.open(id)).token })))));
      }
      return opened;
    } finally {
      await sessions.close();
    }
  },

  /** Returns the handles of the most followed user and their followers. */
  async mostFollowed(): Promise<{ author: string; followers: string[] }> {
    const rows = await running().node.readSide!.database.query<{ author: string; follower: string }>({
      text: `with author as (select id, handle from ${live}.users order by follower_count desc, place limit 1)
             select author.handle as author, users.handle as follower
             from author join ${live}.follows on followee = author.id join ${live}.users on users.id = follower`,
    });
    return { author: rows[0]!.author, followers: rows.map(({ follower }) => follower) };
  },

  addNotifications: (input: Parameters<typeof addNotifications>[1]) => addNotifications(running().node, input),
  addChannels: (input: Parameters<typeof addChannels>[1]) => addChannels(running().node, input),

  /** Makes the next request of each session record its use, as after a day's absence. */
  async ageSessions(): Promise<void> {
    await running().node.readSide!.database.query({ text: 'update starling.sessions set last_used_at = created_at - 86400000' });
  },

  addHistory: (sizes: HistorySizes): Promise<SiteData> => addHistory(running().node, sizes, () => handlers.caughtUp()),

  /** Gives the constant gateway a page of average length, so that both gateways serialize the same amount. Returns that length. */
  async prepareConstantPage(): Promise<number> {
    const { database } = running().node.readSide!;
    const { createTimelineReads } = await built('dist/network/feeds/timelines/reads.js');
    const readModel = createTimelineReads(database, running().node.log.id);
    const users = await database.query<{ id: UserId }>({ text: `select id from ${live}.users order by id limit 500` });
    const pages: Page<PostRow>[] = [];
    for (const { id } of users) pages.push(await readModel.homeTimeline(id, { take: 'first', count: 20 }));
    const mean = Math.round(pages.reduce((sum, page) => sum + page.rows.length, 0) / pages.length);
    const page = pages.find(({ rows }) => rows.length === Math.max(1, mean)) ?? pages.find(({ rows }) => rows.length > mean);
    if (page === undefined) throw new Error('no home timeline has a page to show');
    constant?.setPage({ ...page, rows: page.rows.slice(0, Math.max(1, mean)) });
    return mean;
  },

  /** The job behind `starling replay`, for all projections. */
  async replay(): Promise<{ seconds: number; summary: unknown }> {
    const startedAt = performance.now();
    const summary = await running().runOperation(
      { job: 'replay', arguments: {} },
      { signal: new AbortController().signal, report: ({ phase, done }) => (done === 0 ? reportProgress(`replay: ${phase}`) : undefined) },
    );
    return { seconds: (performance.now() - startedAt) / 1_000, summary };
  },

  deleteContent: (): Promise<number> => deleteContent(running().node, () => handlers.caughtUp()),

  erase: () => timeErasure(running()),

  copyBaseline: async (): Promise<CopyBaseline> =>
    measureCopyBaseline(
      await findDatabase(),
      projections.map(({ schema }) => schema),
    ),

  findDatabase,
};
export type SystemCalls = typeof handlers;

serveCalls(handlers, async () => {
  await constant?.close();
  await own?.stop();
});
