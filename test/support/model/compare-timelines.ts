import type { LogId, UserId } from '../../../src/events/ids.ts';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import { comparePositions, packPosition, type Position } from '../../../src/events/position.ts';
import { limits } from '../../../src/config/limits.ts';
import { readHomeTimeline } from '../../../src/network/feeds/timelines/home.ts';
import type { PostRow } from '../../../src/network/model/rows/post-row.ts';
import type { CompareContext } from './compare-rows.ts';
import type { NetworkModel } from './network-model.ts';
import type { ModelPost, ModelUser, When } from './model-rows.ts';

interface Timelines extends CompareContext {
  readonly logId: LogId;
}

/** Compares the newest entries of home timelines with the model, using the gateway's paginated query. */
export async function compareTimelines(comparing: Timelines, viewers: readonly UserId[]): Promise<void> {
  const { model, findings, report, signal } = comparing;
  let entries = 0;
  for (const [index, viewer] of viewers.entries()) {
    signal.throwIfAborted();
    entries += await compareTimeline(comparing, viewer);
    report({ phase: 'home timelines', done: index + 1, total: viewers.length, unit: 'users' });
  }
  findings.markChecked('home timelines', { users: viewers.length, 'of users': model.users.size, entries });
}

/** Returns how many entries were compared. */
async function compareTimeline(comparing: Timelines, viewer: UserId): Promise<number> {
  const { model, findings } = comparing;
  const missing = expectedEntries(model, model.users.get(viewer)!);
  const seen = new Set<string>();
  let before: Position | undefined;
  for await (const { id, position: ownPosition, author, entry } of entriesOf(comparing, viewer)) {
    const position = entry?.position ?? ownPosition;
    const place = packPosition(position).toString();
    const what = `timeline of ${model.users.get(viewer)!.handle}: post ${id} by ${author.handle}`;
    if (seen.has(place)) findings.addFault('entriesDoubled', what);
    else if (!missing.delete(place)) findings.addFault('entriesForeign', `${what}, ${explainUnexpected(model, id, author.id)}`);
    if (before !== undefined && comparePositions(position, before) > 0) findings.addFault('entriesUnordered', what);
    seen.add(place);
    before = position;
  }
  for (const [, { post, what }] of missing)
    findings.addFault('entriesMissing', `timeline of ${model.users.get(viewer)!.handle}: ${what} ${post.id}`);
  return seen.size;
}

interface Expected {
  readonly post: ModelPost;
  readonly place: string;
  readonly what: 'post' | 'repost of';
}

/** Returns the newest entries that the home timeline should contain, keyed by place. */
function expectedEntries({ users, channels, posts }: NetworkModel, viewer: ModelUser): Map<string, Expected> {
  const shownChannel = (id: UserId) => (viewer.followOptions.get(id)?.hideReposts ? undefined : channels.get(id));
  const known = [viewer, ...[...viewer.followees.keys()].flatMap((followee) => users.get(followee) ?? shownChannel(followee) ?? [])];
  const isEntryOf = ({ id }: ModelUser, { author, channel }: ModelPost) =>
    (channel ?? author) === id && users.get(author)!.standing === 'active';
  const owners = known.filter(({ standing }) => standing === 'active');
  const all = owners.flatMap((owner): Expected[] => [
    ...newest([...owner.posts.values()], (post) => isEntryOf(owner, post) && showsPost(post, viewer)).map((post) => ({
      post,
      place: post.place,
      what: 'post' as const,
    })),
    ...newest(
      [...owner.reposts].filter(([id]) => users.get(posts.get(id)!.author)!.standing === 'active'),
      ([id, when]) => showsRepost(posts.get(id)!, owner.id, when, viewer),
    ).map(([id, { place }]) => ({
      post: posts.get(id)!,
      place,
      what: 'repost of' as const,
    })),
  ]);
  all.sort((a, b) => (BigInt(a.place) < BigInt(b.place) ? 1 : -1));
  return new Map(all.slice(0, limits.verifyEntriesPerUserMax).map((expected) => [expected.place, expected]));
}

/** Returns the newest matching items, up to the comparison limit. */
function newest<Item>(items: readonly Item[], shows: (item: Item) => boolean): Item[] {
  const found: Item[] = [];
  for (let at = items.length - 1; at >= 0 && found.length < limits.verifyEntriesPerUserMax; at -= 1)
    if (shows(items[at]!)) found.push(items[at]!);
  return found;
}

function showsPost(post: ModelPost, viewer: ModelUser): boolean {
  if (post.author === viewer.id) return true;
  const parentAuthor = post.parentAuthor;
  const toStranger =
    parentAuthor !== null && parentAuthor !== post.author && parentAuthor !== viewer.id && !viewer.followees.has(parentAuthor);
  return !toStranger && showsUsers([post.author, parentAuthor, ...post.mentioned], viewer);
}

function showsRepost(post: ModelPost, reposter: UserId, { time }: When, viewer: ModelUser): boolean {
  const others = post.author === viewer.id ? [] : [post.author, post.parentAuthor, ...post.mentioned];
  if (!showsUsers([reposter, ...others], viewer)) return false;
  const isKnown = post.author === viewer.id || viewer.followees.has(post.author);
  const wasSeen = isKnown && showsPost(post, viewer) && time - post.createdAt < 24 * 3_600_000;
  return !wasSeen;
}

export function showsUsers(userIds: readonly (UserId | null)[], { blocked, blockedBy, muted }: ModelUser): boolean {
  return !userIds.some((id) => id !== null && (blocked.has(id) || blockedBy.has(id) || muted.has(id)));
}

async function* entriesOf({ session, logId }: Timelines, viewer: UserId): AsyncGenerator<PostRow> {
  let after: Position | undefined;
  for (let left = limits.verifyEntriesPerUserMax; left > 0; left -= limits.pageSizeMax) {
    const page = await readHomeTimeline(session, logId, viewer, { take: 'first', count: limits.pageSizeMax, ...(after && { after }) });
    yield* page.rows;
    const oldest = page.rows.at(-1);
    const last = oldest?.entry?.position ?? oldest?.position;
    // Without progress from page to page, this would never end.
    if (!page.hasNextPage || last === undefined || (after !== undefined && comparePositions(last, after) >= 0)) return;
    after = last;
  }
}

function explainUnexpected({ posts }: NetworkModel, id: PostId, author: UserId): string {
  const post = posts.get(id);
  if (post === undefined) return 'which was deleted or never existed';
  return post.author === author ? 'whom the user does not follow' : 'which has a different author';
}
