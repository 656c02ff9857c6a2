import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type * as clusterMembership from '../src/actors/cluster/membership.ts';
import type * as actorsCommandClient from '../src/actors/command-client.ts';
import type * as actorsMessages from '../src/actors/messages.ts';
import type * as cliRunNode from '../src/operations/run-node.ts';
import type * as clock from '../src/platform/clock.ts';
import type * as config from '../src/config/config.ts';
import type * as eventsCodec from '../src/events/codec.ts';
import type * as eventsIds from '../src/events/ids.ts';
import type * as jetstreamLog from '../src/events/jetstream/log.ts';
import type * as attemptsAttemptLimitsPostgres from '../src/gateway/attempts/attempt-limits-postgres.ts';
import type * as gatewayConnections from '../src/gateway/connections.ts';
import type * as graphqlSchema from '../src/gateway/graphql/schema.ts';
import type * as httpServer from '../src/gateway/http/server.ts';
import type * as gatewayOperators from '../src/gateway/operators.ts';
import type * as sessionsPasswords from '../src/gateway/sessions/passwords.ts';
import type * as sessionsSessionsPostgres from '../src/gateway/sessions/sessions-postgres.ts';
import type * as logger from '../src/platform/logger.ts';
import type * as networkApi from '../src/api/graphql/api.ts';
import type * as networkCommands from '../src/network/commands.ts';
import type * as networkContext from '../src/network/model/loaders.ts';
import type * as notificationsReadMarks from '../src/network/feeds/notifications/read-markers.ts';
import type * as postsEvents from '../src/network/model/values/post-id.ts';
import type * as timelineReads from '../src/network/feeds/timelines/reads.ts';
import type * as timelinesEntry from '../src/network/model/rows/edges.ts';
import type * as memoryLoad from '../src/network/feeds/timelines/memory/load.ts';
import type * as postgresDatabase from '../src/projections/postgres/database.ts';
import type * as pgDatabase from '../src/projections/postgres/pg-database.ts';
import type * as runnerApply from '../src/projections/runner/apply.ts';
import type * as runnerCheckpoints from '../src/projections/runner/checkpoints.ts';
import type * as networkTables from '../src/network/tables.ts';
import type * as random from '../src/platform/random.ts';
import type * as transportNatsTransport from '../src/transport/nats-transport.ts';

interface Modules {
  'dist/actors/cluster/membership.js': typeof clusterMembership;
  'dist/actors/command-client.js': typeof actorsCommandClient;
  'dist/actors/messages.js': typeof actorsMessages;
  'dist/operations/run-node.js': typeof cliRunNode;
  'dist/platform/clock.js': typeof clock;
  'dist/config/config.js': typeof config;
  'dist/events/codec.js': typeof eventsCodec;
  'dist/events/ids.js': typeof eventsIds;
  'dist/events/jetstream/log.js': typeof jetstreamLog;
  'dist/gateway/attempts/attempt-limits-postgres.js': typeof attemptsAttemptLimitsPostgres;
  'dist/gateway/connections.js': typeof gatewayConnections;
  'dist/gateway/graphql/schema.js': typeof graphqlSchema;
  'dist/gateway/http/server.js': typeof httpServer;
  'dist/gateway/operators.js': typeof gatewayOperators;
  'dist/gateway/sessions/passwords.js': typeof sessionsPasswords;
  'dist/gateway/sessions/sessions-postgres.js': typeof sessionsSessionsPostgres;
  'dist/platform/logger.js': typeof logger;
  'dist/api/graphql/api.js': typeof networkApi;
  'dist/network/commands.js': typeof networkCommands;
  'dist/network/model/loaders.js': typeof networkContext;
  'dist/network/feeds/notifications/read-markers.js': typeof notificationsReadMarks;
  'dist/network/model/values/post-id.js': typeof postsEvents;
  'dist/network/feeds/timelines/reads.js': typeof timelineReads;
  'dist/network/model/rows/edges.js': typeof timelinesEntry;
  'dist/network/feeds/timelines/memory/load.js': typeof memoryLoad;
  'dist/projections/postgres/database.js': typeof postgresDatabase;
  'dist/projections/postgres/pg-database.js': typeof pgDatabase;
  'dist/projections/runner/apply.js': typeof runnerApply;
  'dist/projections/runner/checkpoints.js': typeof runnerCheckpoints;
  'dist/network/tables.js': typeof networkTables;
  'dist/platform/random.js': typeof random;
  'dist/transport/nats-transport.js': typeof transportNatsTransport;
}

/**
 * Imports a module from the output of `npm run build`, so that the benchmark measures production code and not the output of a development
 * loader.
 */
export async function built<Path extends keyof Modules>(path: Path): Promise<Modules[Path]> {
  const url = new URL(`../${path}`, import.meta.url);
  if (!existsSync(fileURLToPath(url))) throw new Error(`${path} is missing: run "npm run build" first`);
  return (await import(url.href)) as Modules[Path];
}
