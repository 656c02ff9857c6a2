import { fileURLToPath } from 'node:url';
import type { CommandClient } from '../actors/client/command-client.ts';
import type { Clock } from '../clock.ts';
import type { Config } from '../config.ts';
import type { EventLog } from '../events/event-log.ts';
import type { ClusterView, GatewayServices } from '../gateway/context.ts';
import { createErrorMask } from '../gateway/error-mask.ts';
import { createSchema } from '../gateway/graphql/schema.ts';
import { TimelinePages } from '../network/timelines/memory/timeline-pages.ts';
import { parseTrustedProxies } from '../gateway/http/client-address.ts';
import { Origins } from '../gateway/http/origins.ts';
import { createGateway } from '../gateway/http/server.ts';
import type { Readiness } from '../gateway/http/server.ts';
import { LiveFeed } from '../network/timelines/pushes/live-feed.ts';
import { PushCounts } from '../gateway/live/push-counts.ts';
import { Throughput } from '../gateway/live/throughput.ts';
import { MachineRoom } from '../gateway/machine-room/machine-room.ts';
import { Operators } from '../gateway/operators.ts';
import { startPictures } from '../network/media/pictures.ts';
import { mediaRoutes } from '../network/media/routes.ts';
import { startSweeper } from '../network/media/sweeper.ts';
import { createReadMarks } from '../network/notifications/read-marks.ts';
import { createPostgresAttemptLimits } from '../gateway/attempts/attempt-limits-postgres.ts';
import { shareReads } from '../network/loaders.ts';
import { createPasswords } from '../gateway/sessions/passwords.ts';
import { createPostgresSessions } from '../gateway/sessions/sessions-postgres.ts';
import { attachWebSocket } from '../gateway/websocket/websocket.ts';
import type { Logger } from '../logger.ts';
import type { Metrics } from '../metrics.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { ReadModel } from '../network/read-model.ts';
import type { CaughtUp } from '../projections/runner/caught-up.ts';
import type { Random } from '../random.ts';
import { subscribeActivity } from '../transport/activity-reports.ts';
import { subscribeMeters } from '../transport/meter-reports.ts';
import type { Meters } from '../transport/meter-reports.ts';
import { createSources } from '../trackers/sources/sources.ts';
import { createTrackerStore } from '../trackers/store.ts';
import type { Transport } from '../transport/transport.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

export interface GatewayPorts {
  readonly log: EventLog;
  readonly database: Database;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  readonly commands: CommandClient;
  readonly transport: Transport;
  readonly space: string;
  readonly meters: Meters;
  readonly cluster: ClusterView;
  readonly ready: () => Promise<Readiness>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** Where the build puts the pages of `web/`. */
const site = fileURLToPath(new URL('../../dist/web', import.meta.url));

/** The wiring of the gateway: a file of its own, so that its many modules are loaded while PostgreSQL starts. */
export async function startGateway(ports: GatewayPorts, config: Config, stack: ShutdownStack): Promise<{ readonly url: string }> {
  const { log, database, clock } = ports;
  const sessions = createPostgresSessions(ports);
  stack.push('sessions', () => sessions.close());
  const throughput = startThroughput(ports, stack);
  const machineRoom = startMachineRoom(ports, stack);
  const timelinePages = new TimelinePages({ ...ports, bytesMax: config.timelineMemoryMb * 1024 ** 2 });
  stack.push('timelines in memory', () => timelinePages.close());
  const readModel = { ...ports.readModel, ...timelinePages.handOvers };
  const liveFeed = new LiveFeed({ ...ports, readModel, throughput, sessions, posts: machineRoom.posts });
  stack.push('live feed', () => liveFeed.close());
  const pictures = await startPictures(ports, config);
  stack.push('pictures', () => pictures.close());
  const sweeper = startSweeper({ ...ports, pictures }, config);
  stack.push('sweeper of pictures', () => sweeper.stop());
  const services: GatewayServices = {
    ...ports,
    readModel: shareReads(ports.readModel),
    publicUrl: config.publicUrl,
    logId: log.id,
    namespace: log.namespace,
    logTail: async () => (await log.tail())?.position,
    maskError: createErrorMask(ports),
    liveFeed,
    timelinePages,
    machineRoom,
    operators: new Operators(config.operators, log.namespace),
    throughput,
    pushCounts: new PushCounts(ports),
    sessions,
    pictures,
    readMarks: createReadMarks(database),
    trackers: createTrackerStore(database),
    trackerSources: createSources(config.sources, ports),
    passwords: createPasswords(),
    attempts: createPostgresAttemptLimits({ database, clock, namespace: log.namespace }),
  };
  const schema = createSchema();
  const trustedProxies = parseTrustedProxies(config.trustedProxies);
  const origins = new Origins(config);
  const gateway = await createGateway(services, {
    schema,
    site,
    routes: mediaRoutes(services),
    mediaUrl: config.mediaUrl,
    trustedProxies,
    origins,
    keepAliveMs: config.keepAliveMs,
    stopDelayMs: config.stopDelayMs,
    isDatabaseBusy: () => database.isBusy(),
    async ready() {
      const { ready, details } = await ports.ready();
      if (liveFeed.stoppedBy === null) return { ready, details: { ...details, liveFeed: 'running' } };
      const problems = [...(details.problems ?? []), 'the log is damaged, so nothing is pushed to subscribers'];
      return { ready: false, details: { ...details, problems, liveFeed: 'stopped' } };
    },
    attach: (server) => attachWebSocket(server, { path: '/graphql', schema, services, trustedProxies, origins }),
  });
  stack.push('gateway', () => gateway.close());
  return gateway.listen(config);
}

function startMachineRoom(ports: GatewayPorts, stack: ShutdownStack): MachineRoom {
  const room = new MachineRoom(ports);
  const stopping = new AbortController();
  const watching = room.happenings.watch(stopping.signal);
  const reports = subscribeActivity(ports, (activity) => room.activities.hear(activity));
  reports.catch((error: unknown) => ports.logger.warn({ err: error }, 'no reports of the nodes come: the machine room lacks them'));
  stack.push('machine room', async () => {
    stopping.abort();
    await watching;
    await reports.then((stop) => stop()).catch(() => undefined);
  });
  return room;
}

/** Does not wait for the transport: without the reports of other nodes the gateway can do all else. */
function startThroughput(ports: GatewayPorts, stack: ShutdownStack): Throughput {
  const throughput = new Throughput(ports);
  const reports = subscribeMeters(ports, (report) => throughput.countReport(report));
  reports.catch((error: unknown) => ports.logger.warn({ err: error }, 'no reports of the nodes come: the live throughput lacks them'));
  stack.push('throughput', async () => {
    throughput.close();
    await reports.then((stop) => stop()).catch(() => undefined);
  });
  return throughput;
}
