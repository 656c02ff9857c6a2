import { createMemorySnapshots } from '../../../src/actors/snapshots/snapshots.ts';
import { startActorHost } from '../../../src/actors/runtime/host.ts';
import { beginRun } from '../../../src/actors/cluster/runs.ts';
import { createCommandClient, type CommandClient } from '../../../src/actors/command-client.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { userIdOf } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { createMemoryLog } from '../../../src/events/memory-log.ts';
import { createPostgresAttemptLimits } from '../../../src/gateway/attempts/attempt-limits-postgres.ts';
import type { NetworkServices } from '../../../src/network/model/context.ts';
import { createErrorMask } from '../../../src/gateway/error-mask.ts';
import type { LiveFeed } from '../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { createGateway } from '../../../src/gateway/http/server.ts';
import { Dashboard } from '../../../src/network/monitoring/dashboard/dashboard.ts';
import { openEventFeed } from '../../../src/network/event-feed.ts';
import { Operators } from '../../../src/gateway/operators.ts';
import { createRegistrationModeStore } from '../../../src/network/identity/registration/mode-store.ts';
import { createAbout } from '../../../src/network/instance/about/about.ts';
import { SearchIndexReader } from '../../../src/network/feeds/search/index-reader.ts';
import { PopularityCache } from '../../../src/network/feeds/search/popular.ts';
import { RankingStore } from '../../../src/network/feeds/ranked/rankings/store.ts';
import { MutedWords } from '../../../src/network/graph/filters/muted-words.ts';
import { createReadMarkers } from '../../../src/network/feeds/notifications/read-markers.ts';
import { Loaders } from '../../../src/network/model/loaders.ts';
import { shareReads, createReadModel } from '../../../src/network/read-model.ts';
import { createPasswords, hashPassword } from '../../../src/gateway/sessions/passwords.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import type { Sessions } from '../../../src/gateway/sessions/sessions.ts';
import { createPostgresSessions } from '../../../src/gateway/sessions/sessions-postgres.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { createCaughtUp, type CaughtUp } from '../../../src/projections/runner/caught-up.ts';
import type { Database, Statement } from '../../../src/projections/postgres/database.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import { stateTableSql, projections } from '../../../src/network/tables.ts';
import { startProjection } from '../../../src/projections/runner/runner.ts';
import { readProjectionStatuses } from '../../../src/projections/runner/statuses.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { createSources } from '../../../src/network/monitoring/trackers/sources/sources.ts';
import { createTrackerStore } from '../../../src/network/monitoring/trackers/store.ts';
import { startTrackerWorker } from '../../../src/network/monitoring/trackers/worker.ts';
import { createLocalTransport } from '../../../src/transport/local-transport.ts';
import { fixedMembership } from '../../support/fixed-membership.ts';
import { gql, gqlResponse } from '../../support/graphql-client.ts';
import { startTestPostgres } from '../../support/postgres.ts';
import { decider } from '../../../src/network/commands.ts';
import { eventsAffecting, eventTypes } from '../../../src/network/events.ts';
import { isRevoked } from '../../../src/network/identity/accounts/ended-sessions.ts';
import { networkApi } from '../../support/network-api.ts';
import { networkRoutes } from '../../../src/api/routes.ts';
import type { PushCounts } from '../../../src/gateway/live/push-counts.ts';
import type { Throughput } from '../../../src/gateway/live/throughput.ts';
import { startTimelines } from '../../../src/network/feeds/timelines/start.ts';
import { startImages } from '../../../src/network/instance/media/images.ts';
import { createTimelineReads } from '../../../src/network/feeds/timelines/reads.ts';
import { createOutboxRelay } from '../../../src/network/model/outbox-relay.ts';
import { CurrentSettings } from '../../../src/network/model/settings/current-settings.ts';
import { followedSettings, openSystemStreams } from '../../../src/network/system-streams.ts';
import { membersOnlyOf } from '../../../src/network/instance/members-only/setting.ts';
import { NumericIds } from '../../../src/events/numeric-ids.ts';
import { ReadWatchers } from '../../../src/network/feeds/notifications/read-watchers.ts';

const operator = 'olga' as AccountKey;

export type System = Awaited<ReturnType<typeof startSystem>>;

/** A whole system with a real PostgreSQL, real actors and a real gateway; only the log is in memory. */
export async function startSystem(
  options: {
    commands?: (real: CommandClient) => CommandClient;
    caughtUp?: (real: CaughtUp) => CaughtUp;
    sessions?: (real: Sessions) => Sessions;
    logTail?: (real: NetworkServices['logTail']) => NetworkServices['logTail'];
    /** Starts a dedicated PostgreSQL that the test can kill. */
    ownPostgres?: boolean;
  } = {},
) {
  const postgres = await startTestPostgres({ own: options.ownPostgres });
  const { database } = await postgres.createDatabase();
  await migrateSchema(database, stateTableSql);
  const membership = fixedMembership(systemClock);
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: createMetrics(), membership };
  const log = createMemoryLog({ ...ports, eventTypes });
  const run = await beginRun({ ...ports, log, label: 'test' });
  const transport = createLocalTransport(ports);
  const host = await startActorHost({ decider, eventTypes, ...ports, log, transport, snapshots: createMemorySnapshots(), space: 'test' });

  const statements: string[] = [];
  const counted = countStatements(database, statements);
  const readModel = shareReads(createReadModel(counted, log.id));
  const plainReadModel = createReadModel(database, log.id);
  const caughtUp = createCaughtUp({ readModel: plainReadModel, clock: systemClock });
  const running = await Promise.all(
    projections.map((projection) => startProjection({ ...ports, nodeId: 'test', projection, log, database, caughtUp })),
  );
  const sessions = createPostgresSessions({ isRevoked, ...ports, database: counted });
  const sources = createSources([], { log, clock: systemClock, caughtUp });
  const tracking = startTrackerWorker({ ...ports, node: 'test', database, findSource: sources, retentionDays: 30 });
  const commands = createCommandClient({ decider, ...ports, transport, space: 'test' });
  const logTail = async () => (await log.tail())?.position;
  const cluster = {
    nodes: membership.members,
    understands: () => true,
    transport: transport.name,
    eventLog: 'memory',
    projections: () => readProjectionStatuses(database, log, projections),
  };
  // The timeline index loads new posts through the uncounted database.
  const { homeTimeline, publicTimeline, userTimelines } = createTimelineReads(counted, log.id);
  const pages = { ...createTimelineReads(database, log.id), homeTimeline, publicTimeline, userTimelines };
  const mutedWords = new MutedWords(database, ports.clock);
  const timelines = startTimelines({
    ...ports,
    eventsAffecting,
    mutedWords,
    database: counted,
    readModel: pages,
    indexBytesMax: 2 ** 26,
    log,
    caughtUp,
  });
  const settings = new CurrentSettings({ log, clock: systemClock }, followedSettings);
  await settings.load();
  const systemStreams = openSystemStreams({ log, database, clock: systemClock }, cluster);
  const services: NetworkServices = {
    ...ports,
    database: counted,
    mail: { on: false, toUsers: async () => undefined } as unknown as NetworkServices['mail'],
    registrationMode: createRegistrationModeStore(systemStreams, database),
    outboxRelay: createOutboxRelay({ systemStreams, commands, caughtUp }),
    about: createAbout({ log }),
    settings,
    membersOnly: membersOnlyOf(settings),
    numericIds: new NumericIds(log.id, []),
    Loaders,
    logId: log.id,
    namespace: log.namespace,
    logTail: options.logTail?.(logTail) ?? logTail,
    commands: options.commands?.(commands) ?? commands,
    readModel,
    caughtUp: options.caughtUp?.(caughtUp) ?? caughtUp,
    maskError: createErrorMask(ports),
    mutedWords,
    searchIndex: new SearchIndexReader({ database, logId: log.id, caughtUp, clock: systemClock }),
    popular: new PopularityCache(database, systemClock),
    rankings: new RankingStore(database, systemClock),
    siteCandidates: {} as NetworkServices['siteCandidates'],
    extensionFeeds: new Map(),
    timelinePages: timelines.timelinePages,
    // These tests use no subscriptions.
    liveFeed: {} as LiveFeed,
    liveUpdates: {} as never,
    postWatchers: {} as never,
    threadWatchers: {} as never,
    channelWatchers: {} as never,
    markReadByReaction: async () => undefined,
    postStateWatchers: {} as never,
    firstChannels: { findDefaults: async () => [] } as never,
    hydration: timelines.timelinePages,
    throughput: {} as Throughput,
    pushCounts: {} as PushCounts,
    sessions: options.sessions?.(sessions) ?? sessions,
    images: await startImages({ ...ports, log, database }, {}),
    messageWatchers: {} as NetworkServices['messageWatchers'],
    limitUpload: (_, upload) => upload(),
    announcementWatchers: {} as NetworkServices['announcementWatchers'],
    accountStatusWatchers: {} as NetworkServices['accountStatusWatchers'],
    pushNotifier: { push: async () => undefined },
    webPush: { push: async () => undefined, publicKey: async () => '', ownServices: [], canSend: false, wake() {}, async close() {} },
    readMarkers: createReadMarkers(counted, log.id),
    readWatchers: new ReadWatchers({ ...ports, database, transport, space: 'test' }, timelines.timelinePages.onMarkerChange, () => {}),
    notificationWatchers: {} as never,
    notificationFeed: {} as NetworkServices['notificationFeed'],
    trackers: createTrackerStore(counted),
    systemStreams,
    trackerSources: sources,
    passwords: createPasswords(),
    cluster,
    dashboard: new Dashboard({ ...ports, cluster }),
    readBackups: async () => ({ soundAt: null, ageSeconds: null, continuous: null }),
    readFindings: async () => [],
    eventFeed: openEventFeed({ log, clock: systemClock }),
    imports: {} as NetworkServices['imports'],
    listBestReplies: {} as NetworkServices['listBestReplies'],
    externalPosts: {} as NetworkServices['externalPosts'],
    hasEmbeddedLog: false,
    evidenceLog: log,
    operators: new Operators([operator], log.namespace),
    attempts: createPostgresAttemptLimits({ clock: systemClock, database: counted, namespace: log.namespace }),
  };
  const gateway = await createGateway(services, {
    routes: networkRoutes(services),
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
  });
  const { url } = await gateway.listen({ host: '127.0.0.1', port: 0 });

  return {
    url,
    log,
    run,
    database,
    postgres,
    services,
    gateway,
    /** Returns the names of the statements sent since the last call, except the session feed's background queries. */
    takeStatements: () => statements.splice(0).filter((name) => name !== 'session-beat' && name !== 'check-sessions'),
    gql: (query: string, variables?: object, token?: string) => gql(url, query, variables, token),
    request: (query: string, variables?: object, token?: string) => gqlResponse(url, query, variables, token),
    stopProjections: () => Promise.all(running.map((projection) => projection.stop())),
    /** Sends a raw request, for testing malformed input. */
    post: async (body: string | Buffer, headers: Record<string, string> = { 'content-type': 'application/json' }) => {
      const response = await fetch(`${url}/graphql`, { method: 'POST', headers, body: new Uint8Array(Buffer.from(body)) });
      return { status: response.status, body: await response.json(), headers: response.headers };
    },
    async register(handle: string, password = 'correct horse') {
      const document = 'mutation ($input: RegisterInput!) { register(input: $input) { token position user { id } userErrors { code } } }';
      const { register } = await gql(url, document, { input: { handle, password } });
      return { token: register.token as string, id: register.user.id as string, position: register.position as string };
    },
    /** Creates the account in the same way as `starling user create`. */
    async createOperator() {
      const password = 'correct horse';
      const command = { type: 'RegisterUser', handle: operator, name: operator, passwordHash: await hashPassword(password) } as const;
      await commands.send(userIdOf(operator, log.namespace), command);
      const document = 'mutation ($input: LoginInput!) { login(input: $input) { token } }';
      return { token: (await gql(url, document, { input: { handle: operator, password } })).login.token as string };
    },
    async createPost(token: string, text: string) {
      const document = 'mutation ($text: String!) { createPost(input: { text: $text }) { post { id } position userErrors { code } } }';
      const { createPost } = await gql(url, document, { text }, token);
      return { id: createPost.post.id as string, position: createPost.position as string };
    },
    follow: (token: string, handle: string) =>
      gql(url, 'mutation ($handle: String!) { follow(input: { handle: $handle }) { position userErrors { code } } }', { handle }, token),
    async stop() {
      await gateway.close();
      await timelines.close();
      await sessions.close();
      await tracking.stop();
      await Promise.all(running.map((projection) => projection.stop()));
      caughtUp.close();
      await host.stop();
      await transport.close();
      await log.close();
      await postgres.stop();
    },
  };
}

function countStatements(database: Database, statements: string[]): Database {
  const record = (statement: Statement) => statements.push(statement.name ?? statement.text);
  return {
    ...database,
    query: (statement) => {
      record(statement);
      return database.query(statement);
    },
    transaction: (settings, work) =>
      database.transaction(settings, (session) =>
        work({
          query: (statement) => {
            record(statement);
            return session.query(statement);
          },
        }),
      ),
  };
}
