import type { Handle } from '../../events/ids.ts';
import type { StandingWatchers } from '../moderation/cases/standing-watchers.ts';
import type { Popular } from '../feeds/search/popular.ts';
import type { MutedWords } from '../graph/filters/muted-words.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { RegistrationMode } from '../identity/registration/registration-mode.ts';
import type { AboutSite } from '../instance/about/about.ts';
import type { ReadModel } from '../read-model.ts';
import type { TimelinePages } from '../feeds/timelines/pages.ts';
import type { LiveFeed } from '../feeds/timelines/pushes/live-feed.ts';
import type { IdentityProvider } from '../identity/oidc/provider.ts';
import type { SiteKey } from '../../platform/site-key.ts';
import type { WebPush } from '../feeds/web-push/web-push.ts';
import type { TrackerStore } from '../reporting/trackers/store.ts';
import type { GatewayContext, GatewayServices } from '../../gateway/context.ts';
import type { Source, SourceName } from '../reporting/trackers/message.ts';
import type { ReadMarks } from '../feeds/notifications/read-marks.ts';
import type { MessageWatchers } from '../messaging/direct-messages/watchers.ts';
import type { Mail } from '../instance/mail/mail.ts';
import type { MachineRoom } from '../reporting/dashboard/machine-room.ts';
import type { Pictures } from '../instance/media/pictures.ts';
import { Loaders } from './loaders.ts';

/** What the resolvers of the network use, as long as the gateway lives. */
export interface NetworkServices extends GatewayServices {
  readonly about: AboutSite;
  readonly registrationMode: RegistrationMode;
  readonly readModel: ReadModel;
  readonly timelinePages: Pick<TimelinePages, 'home' | 'public' | 'profiles' | 'giveFacts'>;
  readonly mutedWords: MutedWords;
  readonly popular: Popular;
  /** Whom the operators suggest to follow. */
  readonly suggested?: readonly Handle[] | undefined;
  readonly liveFeed: LiveFeed;
  readonly mail: Mail;
  readonly messageWatchers: MessageWatchers;
  readonly standingWatchers: StandingWatchers;
  readonly pictures: Pictures;
  /** Runs an upload by the viewer, and counts it if it succeeds. @throws RATE_LIMITED */
  readonly limitUpload: <Result>(context: Context, upload: () => Promise<Result>) => Promise<Result>;
  readonly readMarks: ReadMarks;
  /** Has what was reported, also after it was changed or deleted. */
  readonly evidenceLog: Pick<EventLog, 'id' | 'commitAt' | 'read'>;
  readonly webPush: WebPush;
  /** Undefined in a cluster without STARLING_SITE_KEY. */
  readonly siteKey?: SiteKey | undefined;
  readonly trackers: TrackerStore;
  readonly provider?: IdentityProvider | undefined;
  /** Undefined for a source that the operator has not allowed. */
  readonly trackerSources: (name: SourceName) => Source | undefined;
  readonly machineRoom: MachineRoom;
  readonly Loaders: typeof Loaders;
}

/** What they are handed for one operation. */
export interface Context extends GatewayContext {
  readonly services: NetworkServices;
  readonly loaders: Loaders;
}
