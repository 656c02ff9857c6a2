import DataLoader from 'dataloader';
import { visit, BREAK } from 'graphql';
import type { GraphQLResolveInfo, OperationDefinitionNode } from 'graphql';
import type { PostId } from '../content/posts/events.ts';
import type { Handle, UserId } from '../../events/ids.ts';
import type { StandingWatchers } from '../moderation/cases/standing-watchers.ts';
import type { Popular } from '../feeds/search/popular.ts';
import type { MutedWords } from '../graph/filters/muted-words.ts';
import type { EventLog } from '../../events/event-log.ts';
import { comparePositions, placeOf, positionOf } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { FlagLoader } from './flag-loader.ts';
import { sharedByRequests } from './shared-statement.ts';
import type { Marks } from '../content/reactions/queries.ts';
import type { PostRow, UserRow } from './rows.ts';
import type { ProfileFilter } from '../feeds/timelines/queries.ts';
import type { RegistrationMode } from '../identity/registration/registration-mode.ts';
import type { AboutSite } from '../instance/about/about.ts';
import type { ReadModel } from '../read-model.ts';
import type { RelatedUserRow, Relation, UserList } from '../graph/follows/queries.ts';
import type { Page, PageRange } from '../../projections/pages.ts';
import type { WantedPost } from '../content/posts/queries.ts';
import { when } from '../feeds/timelines/facts.ts';
import type { HydrationCache, MaybePromise } from '../feeds/timelines/facts.ts';
import type { TimelinePages } from '../feeds/timelines/pages.ts';
import type { Connection } from '../../gateway/connections.ts';
import { limits } from '../../config/limits.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import { apiError } from '../../gateway/errors.ts';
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

interface Reads {
  readonly readModel: ReadModel;
  readonly timelinePages: Pick<TimelinePages, 'profiles'>;
}

/**
 * Reads of one operation in few statements. What is asked for in one turn of the event loop is read at once, and no row twice.
 *
 * Most operations use none or one of the loaders, so each is made at its first use.
 */
export class Loaders {
  readonly #readModel: ReadModel;
  readonly #timelinePages: Reads['timelinePages'];
  readonly #viewerId: UserId | null;
  #made: Map<string, unknown> | undefined;
  #madeAt: Position | undefined;
  #facts: HydrationCache | undefined;

  constructor({ readModel, timelinePages }: Reads, viewerId: UserId | null) {
    this.#readModel = readModel;
    this.#timelinePages = timelinePages;
    this.#viewerId = viewerId;
  }

  /** There once a page has found the gateway's memory up to date. They are for showing: what decides on a command asks the loaders below. */
  get facts(): HydrationCache | undefined {
    return this.#facts;
  }

  /** `position`: they are no older than this. */
  knowFacts(facts: HydrationCache, position: Position): void {
    if (this.#madeAt === undefined || comparePositions(position, this.#madeAt) >= 0) this.#facts = facts;
  }

  shownUser(id: UserId): MaybePromise<UserRow | null> {
    return this.#facts ? this.#facts.user(id) : this.users.load(id);
  }

  shownPost(id: PostId): MaybePromise<PostRow | null> {
    return this.#facts ? this.#facts.post(this.#viewerId, id) : this.posts.load(id);
  }

  shownRelation(other: UserId, name: keyof Relation): MaybePromise<boolean> {
    return when(this.#facts?.relation(this.#viewerId, other, name), (known) => known ?? this.relations.flag(other, name));
  }

  shownMark(post: PostRow, name: keyof Marks): MaybePromise<boolean> {
    return when(this.#facts?.mark(this.#viewer(), post, name), (known) => known ?? this.marks.flag(post.id, name));
  }

  get users(): DataLoader<UserId, UserRow | null> {
    return this.once('users', () => new DataLoader((ids) => this.#readModel.usersById(ids)));
  }

  get posts(): DataLoader<PostId, PostRow | null> {
    return this.once('posts', () => new DataLoader((ids) => this.#readModel.postsById(ids.map((id) => ({ id, viewer: this.#viewerId })))));
  }

  /** Between the viewer and another user. */
  get relations(): FlagLoader<UserId, Relation> {
    return this.once('relations', () => new FlagLoader((others) => this.#readModel.relations(this.#viewerId, others)));
  }

  /** What the viewer did with a post. Only with a session. */
  get marks(): FlagLoader<PostId, Marks> {
    return this.once('marks', () => new FlagLoader((posts) => this.#readModel.marks(this.#viewer(), posts)));
  }

  get mentions(): DataLoader<PostId, UserRow[]> {
    return this.once('mentions', () => new DataLoader((posts) => this.#readModel.mentions(this.#viewerId, posts)));
  }

  /** Posts of users, by what else of their profile is wanted. `counts`: see `TimelinePages`. */
  profiles(filter: ProfileFilter, counts: boolean): PageLoader<UserId, Connection<PostRow>> {
    return this.once(`posts ${filter.replies} ${filter.reposts} ${counts}`, () =>
      createPageLoader((users, range) => this.#timelinePages.profiles(this.#viewerId, users, filter, range, counts && this)),
    );
  }

  get replies(): PageLoader<PostId, Page<PostRow>> {
    return this.once('replies', () => createPageLoader((posts, range) => this.#readModel.replies(this.#viewerId, posts, range)));
  }

  userLists(list: UserList): PageLoader<UserId | PostId, Page<RelatedUserRow>> {
    return this.once(list, () => createPageLoader((owners, range) => this.#readModel.userLists(this.#viewerId, list, owners, range)));
  }

  /** The read model has reached a position that a field needs. Forgets what other fields have read: it may be older. */
  reached(position: Position): void {
    // Once for each position, so that fields which ask for the same one share their statements.
    if (this.#madeAt !== undefined && comparePositions(position, this.#madeAt) <= 0) return;
    this.#made = undefined;
    this.#facts = undefined;
    this.#madeAt = position;
  }

  /** The latest position that a field has needed. */
  get reachedAt(): Position | undefined {
    return this.#madeAt;
  }

  /** A loader that only one subject uses stands there, and is kept here by its name. */
  once<Loader>(name: string, make: () => Loader): Loader {
    this.#made ??= new Map();
    if (!this.#made.has(name)) this.#made.set(name, make());
    return this.#made.get(name) as Loader;
  }

  #viewer(): UserId {
    if (this.#viewerId === null) throw new Error('without a session there is no viewer to relate to');
    return this.#viewerId;
  }
}

/** What requests look for in one turn of the event loop is read together. Under load, a statement for each would cost as much as all else that a like does. */
export function shareReads(readModel: ReadModel): ReadModel {
  const users = new DataLoader<UserId, UserRow | null>((ids) => readModel.usersById(ids), sharedByRequests);
  const posts = new DataLoader<WantedPost, PostRow | null>((wanted) => readModel.postsById(wanted), sharedByRequests);
  return {
    ...readModel,
    usersById: (ids) => Promise.all(ids.map((id) => users.load(id))),
    postsById: (wanted) => Promise.all(wanted.map((each) => posts.load(each))),
  };
}

/** Pages of a list that each user, or each post, has. The same range of many lists is read in one statement. */
export interface PageLoader<Owner, Found> {
  load(owner: Owner, range: PageRange): Promise<Found>;
}

export function createPageLoader<Owner extends string, Found>(
  read: (owners: readonly Owner[], range: PageRange) => Promise<readonly Found[]>,
): PageLoader<Owner, Found> {
  const byRange = new Map<string, DataLoader<Owner, Found>>();
  return {
    load(owner, range) {
      const key = keyOf(range);
      let loader = byRange.get(key);
      if (loader === undefined) byRange.set(key, (loader = new DataLoader((owners) => read(owners, range))));
      return loader.load(owner);
    },
  };
}

function keyOf({ take, count, after, before }: PageRange): string {
  return [take, count, after && placeOf(after), before && placeOf(before)].join(' ');
}

// A read model follows the log, some milliseconds behind. A user must find what was written a moment ago:
//
// - The fields of a mutation's payload wait for its position, and queries for the one that they name as `atLeast`: `waitForAtLeast`.
// - Before a row counts as missing, the read model catches up with the log: `loadOrWait`.

/** The argument of most queries. */
export interface AtLeast {
  readonly atLeast?: Position | null;
}

type Waits = Pick<NetworkServices, 'logId' | 'logTail' | 'caughtUp'>;

/**
 * Returns once `projections` have applied everything up to `position`. @throws NOT_CAUGHT_UP after `limits.caughtUpTimeoutMs`, also for a position of
 * the future. @throws CURSOR_INVALID for a position of another log.
 */
export async function waitForPosition(
  { logId, caughtUp }: Waits,
  projections: readonly ProjectionName[],
  position: Position | null | undefined,
): Promise<void> {
  if (position === null || position === undefined) return;
  if (position.logId !== logId) throw apiError('CURSOR_INVALID', 'This position is one of another log.');
  if (position.commit === 0) return;
  if (!(await caughtUp.waitFor(projections, position, limits.caughtUpTimeoutMs))) throw apiError('NOT_CAUGHT_UP');
}

/** For the `atLeast` of a field. Rows that other fields of the operation have read before are read again. */
export async function waitForAtLeast(
  { services, loaders }: Pick<Context, 'services' | 'loaders'>,
  projections: readonly ProjectionName[],
  atLeast: Position | null | undefined,
): Promise<void> {
  await waitForPosition(services, projections, atLeast);
  // All rows of the loaders come from this projection.
  if (atLeast && projections.includes('network')) loaders.reached(atLeast);
}

/** Waits until the read model shows all that the log held when this call began. */
export async function waitForLogTail(services: Waits): Promise<void> {
  await waitForPosition(services, ['network'], await services.logTail());
}

/** Loads a row that may be a moment old. Null only when the read model has caught up and there is none. */
export async function loadOrWait<Id, Row>(context: Context, loader: DataLoader<Id, Row | null>, id: Id): Promise<Row | null> {
  const row = await loader.load(id);
  if (row !== null) return row;
  await waitForLogTail(context.services);
  return loader.clear(id).load(id);
}

// A session begins at a place of the log. Before the read model has reached it, nobody can say that its user is gone. The end of the log says less: it may
// come from a server that is behind.

/** The viewer, or null when there is no such account any more. @throws NOT_CAUGHT_UP */
export async function loadViewer(context: SignedInContext): Promise<UserRow | null> {
  const { services, viewerId } = context;
  const { users } = context.loaders;
  const row = await users.load(viewerId);
  if (row !== null) return row;
  const opened = openedAt(context);
  if (!(await services.caughtUp.waitFor(['network'], opened, limits.caughtUpTimeoutMs))) {
    const tail = await services.logTail();
    // Otherwise an older log was restored, and the account is lost.
    if (tail === undefined || comparePositions(tail, opened) >= 0) throw apiError('NOT_CAUGHT_UP');
  }
  return users.clear(viewerId).load(viewerId);
}

/** Does the read model know already that the viewer's account is gone? */
export async function isViewerGone(context: SignedInContext): Promise<boolean> {
  const { services, loaders, viewerId } = context;
  return (
    (await services.caughtUp.waitFor(['network'], openedAt(context), 0)) && (await loaders.users.clear(viewerId).load(viewerId)) === null
  );
}

type SignedInContext = Pick<Context, 'services' | 'loaders' | 'session'> & { readonly viewerId: UserId };

function openedAt({ services, session }: SignedInContext): Position {
  return positionOf(services.logId, session?.place ?? '0');
}

/** Fields of posts and users that others change all the time. */
const counts: ReadonlySet<string> = new Set(['replyCount', 'repostCount', 'likeCount', 'postCount', 'followerCount', 'followingCount']);

/** Operations that come often are the same object each time. */
const known = new WeakMap<OperationDefinitionNode, boolean>();

/** Does the operation ask for counts anywhere? */
export function asksForCounts({ operation, fragments }: Pick<GraphQLResolveInfo, 'operation' | 'fragments'>): boolean {
  let asks = known.get(operation);
  if (asks === undefined) {
    asks = false;
    for (const definition of [operation, ...Object.values(fragments)]) {
      visit(definition, {
        Field({ name }) {
          asks ||= counts.has(name.value);
          return asks ? BREAK : undefined;
        },
      });
    }
    known.set(operation, asks);
  }
  return asks;
}
