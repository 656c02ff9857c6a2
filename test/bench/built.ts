import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type * as clusterMembership from '../../src/actors/cluster/membership.ts';
import type * as actorsCommandClient from '../../src/actors/command-client.ts';
import type * as actorsMessages from '../../src/actors/messages.ts';
import type * as cliRunNode from '../../src/cli/run-node.ts';
import type * as clock from '../../src/clock.ts';
import type * as config from '../../src/config.ts';
import type * as eventsCodec from '../../src/events/codec.ts';
import type * as eventsIds from '../../src/events/ids.ts';
import type * as jetstreamLog from '../../src/events/jetstream/log.ts';
import type * as attemptsAttemptLimitsPostgres from '../../src/gateway/attempts/attempt-limits-postgres.ts';
import type * as gatewayConnections from '../../src/gateway/connections.ts';
import type * as graphqlSchema from '../../src/gateway/graphql/schema.ts';
import type * as httpServer from '../../src/gateway/http/server.ts';
import type * as gatewayOperators from '../../src/gateway/operators.ts';
import type * as sessionsPasswords from '../../src/gateway/sessions/passwords.ts';
import type * as sessionsSessionsPostgres from '../../src/gateway/sessions/sessions-postgres.ts';
import type * as logger from '../../src/logger.ts';
import type * as networkApi from '../../src/network/api.ts';
import type * as networkCommands from '../../src/network/commands.ts';
import type * as networkContext from '../../src/network/context.ts';
import type * as notificationsReadMarks from '../../src/network/notifications/read-marks.ts';
import type * as postsEvents from '../../src/network/posts/events.ts';
import type * as networkReadModel from '../../src/network/read-model.ts';
import type * as timelinesEntry from '../../src/network/timelines/entry.ts';
import type * as memoryLoad from '../../src/network/timelines/memory/load.ts';
import type * as random from '../../src/random.ts';
import type * as transportNatsTransport from '../../src/transport/nats-transport.ts';

interface Modules {
  'actors/cluster/membership.js': typeof clusterMembership;
  'actors/command-client.js': typeof actorsCommandClient;
  'actors/messages.js': typeof actorsMessages;
  'cli/run-node.js': typeof cliRunNode;
  'clock.js': typeof clock;
  'config.js': typeof config;
  'events/codec.js': typeof eventsCodec;
  'events/ids.js': typeof eventsIds;
  'events/jetstream/log.js': typeof jetstreamLog;
  'gateway/attempts/attempt-limits-postgres.js': typeof attemptsAttemptLimitsPostgres;
  'gateway/connections.js': typeof gatewayConnections;
  'gateway/graphql/schema.js': typeof graphqlSchema;
  'gateway/http/server.js': typeof httpServer;
  'gateway/operators.js': typeof gatewayOperators;
  'gateway/sessions/passwords.js': typeof sessionsPasswords;
  'gateway/sessions/sessions-postgres.js': typeof sessionsSessionsPostgres;
  'logger.js': typeof logger;
  'network/api.js': typeof networkApi;
  'network/commands.js': typeof networkCommands;
  'network/context.js': typeof networkContext;
  'network/notifications/read-marks.js': typeof notificationsReadMarks;
  'network/posts/events.js': typeof postsEvents;
  'network/read-model.js': typeof networkReadModel;
  'network/timelines/entry.js': typeof timelinesEntry;
  'network/timelines/memory/load.js': typeof memoryLoad;
  'random.js': typeof random;
  'transport/nats-transport.js': typeof transportNatsTransport;
}

/**
 * A module of the system as `npm run build` compiled it: what is measured is what users run, not what a loader for development
 * makes of the sources.
 */
export async function built<Path extends keyof Modules>(path: Path): Promise<Modules[Path]> {
  const url = new URL(`../../dist/${path}`, import.meta.url);
  if (!existsSync(fileURLToPath(url))) throw new Error(`dist/${path} is missing: run "npm run build" first`);
  return (await import(url.href)) as Modules[Path];
}
