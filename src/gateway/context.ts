import type { CommandClient } from '../actors/client/command-client.ts';
import type { Member } from '../actors/cluster/members.ts';
import type { Clock } from '../clock.ts';
import type { LogId, UserId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import type { Logger } from '../logger.ts';
import type { Metrics } from '../metrics.ts';
import type { ReadModel } from '../network/read-model.ts';
import type { CaughtUp } from '../projections/runner/caught-up.ts';
import type { ProjectionStatus } from '../projections/runner/statuses.ts';
import type { Random } from '../random.ts';
import type { Source, SourceName } from '../trackers/message.ts';
import type { TrackerStore } from '../trackers/store.ts';
import type { ErrorMask } from './error-mask.ts';
import type { LiveFeed } from '../network/timelines/pushes/live-feed.ts';
import type { PushCounts } from './live/push-counts.ts';
import type { Throughput } from './live/throughput.ts';
import type { TimelinePages } from '../network/timelines/memory/timeline-pages.ts';
import { Loaders } from '../network/loaders.ts';
import type { MachineRoom } from './machine-room/machine-room.ts';
import type { Operators } from './operators.ts';
import type { Pictures } from '../network/media/pictures.ts';
import type { ReadMarks } from '../network/notifications/read-marks.ts';
import type { AttemptLimits } from './attempts/attempt-limits.ts';
import type { Passwords } from './sessions/passwords.ts';
import type { Sessions, SignedIn } from './sessions/sessions.ts';

/** What lives as long as the gateway. */
export interface GatewayServices {
  readonly logId: LogId;
  /** Name space of user ids: `EventLog.namespace`. */
  readonly namespace: string;
  /** The end of the log now, or undefined while it is empty (`EventLog.tail`). */
  logTail(): Promise<Position | undefined>;
  readonly commands: CommandClient;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  readonly timelinePages: Pick<TimelinePages, 'home' | 'public' | 'profiles' | 'mostFollowed'>;
  readonly liveFeed: LiveFeed;
  readonly throughput: Throughput;
  readonly pushCounts: PushCounts;
  readonly sessions: Sessions;
  readonly pictures: Pictures;
  readonly readMarks: ReadMarks;
  readonly trackers: TrackerStore;
  /** Undefined for a source that the operator has not allowed. */
  readonly trackerSources: (name: SourceName) => Source | undefined;
  readonly passwords: Passwords;
  readonly attempts: AttemptLimits;
  readonly cluster: ClusterView;
  readonly machineRoom: MachineRoom;
  readonly operators: Operators;
  /** Where people reach the gateway, if the operator has said it. */
  readonly publicUrl?: string | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** One for the whole gateway, so that an outage is logged once. */
  readonly maskError: ErrorMask;
}

/** The system as this gateway sees it. */
export interface ClusterView {
  nodes(): readonly Member[];
  readonly transport: string;
  readonly eventLog: string;
  projections(): Promise<readonly ProjectionStatus[]>;
}

/** What lives as long as one operation. Queries, mutations and each execution of a subscription have the same. */
export interface Context {
  readonly services: GatewayServices;
  readonly session: SignedIn | null;
  readonly viewerId: UserId | null;
  readonly asker: Asker;
  readonly loaders: Loaders;
}

/** Where a client is, and where it finds us. */
export interface Asker {
  /** Address of the client, for rate limits alone; never logged. */
  readonly address: string;
  /** What the client calls itself: `User-Agent`. */
  readonly userAgent?: string | undefined;
  /** Address of this site, as `publicUrlOf` gives it. */
  readonly publicUrl: string;
}

export function createContext(services: GatewayServices, session: SignedIn | null, asker: Asker): Context {
  const viewerId = session?.userId ?? null;
  return { services, session, viewerId, asker, loaders: new Loaders(services, viewerId) };
}
