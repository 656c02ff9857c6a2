import type { EventLog } from '../../events/event-log.ts';
import type { GatewayContext, GatewayServices } from '../../gateway/context.ts';
import type { SiteKey } from '../../platform/site-key.ts';
import type { ReadModel } from './ports/read-model.ts';
import type { Hydration } from './ports/hydration.ts';
import type { LiveUpdates } from './live/watchers.ts';
import type { Loaders } from './loaders.ts';
import type { OutboxRelay } from './outbox-relay.ts';
import type { PushNotifier } from './ports/push-notifier.ts';
import type { SystemStreamPorts } from './settings/system-stream.ts';
import type { CurrentSettings } from './settings/current-settings.ts';
import type { NumericIds } from '../../events/numeric-ids.ts';

/** The long-lived services that all use cases share. Features add their own with `declare module`. */
export interface NetworkServices extends GatewayServices {
  readonly readModel: ReadModel;
  /** Read access to the event log, which still has the original text of edited and deleted content, such as a reported post. */
  readonly evidenceLog: Pick<EventLog, 'id' | 'commitAt' | 'read' | 'head'>;
  /** Undefined in a cluster without STARLING_SITE_KEY. */
  readonly siteKey?: SiteKey | undefined;
  /** Whether the gateway runs with `--backend-only`. */
  readonly backendOnly?: boolean;
  readonly systemStreams: SystemStreamPorts;
  readonly settings: CurrentSettings;
  readonly numericIds: NumericIds;
  readonly hydration: Hydration;
  readonly liveUpdates: LiveUpdates;
  readonly outboxRelay: OutboxRelay;
  readonly pushNotifier: PushNotifier;
  readonly Loaders: typeof Loaders;
}

/** The first argument of every use case: who is calling, and the services and loaders of one request. */
export interface Context extends GatewayContext {
  readonly services: NetworkServices;
  readonly loaders: Loaders;
  /** The viewer is a remote user, for whom the inbox acts. */
  readonly isRemoteViewer?: true;
}
