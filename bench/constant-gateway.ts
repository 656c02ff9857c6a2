import type { NetworkServices } from '../src/network/model/context.ts';
import type { LiveFeed } from '../src/network/feeds/timelines/subscriptions/live-feed.ts';
import type { Dashboard } from '../src/network/monitoring/dashboard/dashboard.ts';
import type { EventFeed } from '../src/network/integration/event-feed/feed.ts';
import type { Page } from '../src/projections/pages.ts';
import type { PostRow } from '../src/network/model/rows/post-row.ts';
import type { ReadModel } from '../src/network/model/ports/read-model.ts';
import type { Node } from '../src/node/node.ts';
import type { TrackerStore } from '../src/network/monitoring/trackers/store.ts';
import { built } from './built.ts';
import { isRevoked } from '../src/network/identity/accounts/ended-sessions.ts';
import type { PushCounts } from '../src/gateway/live/push-counts.ts';
import type { Throughput } from '../src/gateway/live/throughput.ts';
import type { TimelinePages } from '../src/network/feeds/timelines/pages.ts';
import { NumericIds } from '../src/events/numeric-ids.ts';

/** The baseline for scenarios that go through the gateway. */
export interface ConstantGateway {
  readonly port: number;
  /** Sets the page that `homeTimeline` returns to every caller. */
  setPage(page: Page<PostRow>): void;
  close(): Promise<void>;
}

/**
 * Starts a second gateway in this process, with the real schema, limits, sessions and serialization. Its `createPost` and `homeTimeline`
 * resolvers return precomputed constants, including the cursors.
 */
export async function startConstantGateway(node: Node): Promise<ConstantGateway> {
  const { createGateway } = await built('dist/gateway/http/server.js');
  const { attachResolvers, createSchema } = await built('dist/gateway/graphql/schema.js');
  const { createPostgresSessions } = await built('dist/gateway/sessions/sessions-postgres.js');
  const { createPostgresAttemptLimits } = await built('dist/gateway/attempts/attempt-limits-postgres.js');
  const { createReadMarkers } = await built('dist/network/feeds/notifications/read-markers.js');
  const { Loaders } = await built('dist/network/model/loaders.js');
  const { loadNetworkApi } = await built('dist/api/graphql/api.js');
  const { Operators } = await built('dist/gateway/operators.js');
  const { createPasswords } = await built('dist/gateway/sessions/passwords.js');
  const { toConnection } = await built('dist/gateway/connections.js');
  const { postEdge } = await built('dist/network/model/rows/edges.js');

  const { log, clock } = node;
  const readSide = node.readSide!;
  const { database } = readSide;
  const sessions = createPostgresSessions({ isRevoked, ...node, database });
  const services: NetworkServices = {
    ...node,
    ...readSide,
    readModel: {} as ReadModel,
    mail: {} as NetworkServices['mail'],
    about: {} as NetworkServices['about'],
    membersOnly: {} as NetworkServices['membersOnly'],
    outboxRelay: {} as NetworkServices['outboxRelay'],
    registrationMode: {} as NetworkServices['registrationMode'],
    numericIds: new NumericIds(log.id, []),
    Loaders,
    logId: log.id,
    namespace: log.namespace,
    logTail: async () => (await log.tail())?.position,
    maskError: (error) => ({ message: String(error) }),
    popular: {} as NetworkServices['popular'],
    rankings: {} as NetworkServices['rankings'],
    siteCandidates: {} as NetworkServices['siteCandidates'],
    extensionFeeds: new Map(),
    searchIndex: {} as NetworkServices['searchIndex'],
    mutedWords: {} as NetworkServices['mutedWords'],
    timelinePages: {} as TimelinePages,
    // Subscriptions are not used.
    liveFeed: {} as LiveFeed,
    liveUpdates: {} as never,
    postWatchers: {} as never,
    threadWatchers: {} as never,
    channelWatchers: {} as never,
    markReadByReaction: async () => undefined,
    postStateWatchers: {} as never,
    firstChannels: {} as never,
    hydration: {} as never,
    throughput: {} as Throughput,
    pushCounts: {} as PushCounts,
    dashboard: {} as Dashboard,
    readBackups: async () => ({ soundAt: null, ageSeconds: null, continuous: null }),
    readFindings: async () => [],
    eventFeed: {} as EventFeed,
    imports: {} as NetworkServices['imports'],
    listBestReplies: {} as NetworkServices['listBestReplies'],
    externalPosts: {} as NetworkServices['externalPosts'],
    hasEmbeddedLog: false,
    evidenceLog: log,
    settings: {} as NetworkServices['settings'],
    operators: new Operators([], log.namespace),
    sessions,
    images: {} as NetworkServices['images'],
    messageWatchers: {} as NetworkServices['messageWatchers'],
    limitUpload: (_, upload) => upload(),
    accountStatusWatchers: {} as NetworkServices['accountStatusWatchers'],
    announcementWatchers: {} as NetworkServices['announcementWatchers'],
    pushNotifier: { push: async () => undefined },
    webPush: {} as NetworkServices['webPush'],
    readMarkers: createReadMarkers(database, log.id),
    notificationWatchers: {} as never,
    readWatchers: {} as NetworkServices['readWatchers'],
    notificationFeed: {} as NetworkServices['notificationFeed'],
    trackers: {} as TrackerStore,
    systemStreams: {} as NetworkServices['systemStreams'],
    trackerSources: () => undefined,
    passwords: createPasswords(),
    cluster: { nodes: () => [], understands: () => true, transport: 'local', eventLog: 'lmdb', projections: async () => [] },
    attempts: createPostgresAttemptLimits({ database, clock, namespace: log.namespace }),
  };
  let connection: object | undefined;
  let payload: object | undefined;
  const schema = createSchema(await loadNetworkApi());
  attachResolvers(schema, {
    Query: { homeTimeline: () => connection },
    Mutation: { createPost: () => payload },
    // The real resolver of this field waits for the projection.
    PostPayload: { post: (constant: { readonly post: PostRow }) => constant.post },
  });
  const gateway = await createGateway(services, { schema, ready: () => Promise.resolve({ ready: true, details: {} }) });
  const { port } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  return {
    port,
    setPage(page) {
      const { edges, pageInfo } = toConnection(page, log.id, (row) => postEdge('home', row));
      connection = { edges: edges.map(({ cursor, node: post }) => ({ cursor, node: post })), pageInfo: { ...pageInfo } };
      payload = { commandId: 'bench-0123456789abcdef', position: pageInfo.position, userErrors: [], post: page.rows[0] };
    },
    async close() {
      await gateway.close();
      await sessions.close();
    },
  };
}
