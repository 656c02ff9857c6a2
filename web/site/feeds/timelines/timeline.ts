import { batch, computed, signal } from '@preact/signals';
import type { ReadonlySignal } from '@preact/signals';
import { subscribe } from '../../../base/live.ts';
import { foldReposts } from './fold.ts';
import type { Entry, Member, Row } from './fold.ts';
import { keep } from '../../navigation/view-cache.ts';
import { createPaged } from '../../model/pagination.ts';
import type { PagedState } from '../../model/pagination.ts';
import { isThere, keepPost, postOf } from '../../model/posts.ts';
import type { Edge, Post } from '../../model/types.ts';

/** What a timeline asks. `live` pushes its new entries. */
export interface TimelineSource {
  readonly query: string;
  readonly live?: string;
  readonly variables?: object;
  /** The query has its posts in `grouped`, and only their ids in the edges. */
  readonly isGrouped?: boolean;
}

export interface Timeline {
  /** Newest first, in the pages in which they came. */
  readonly pages: ReadonlySignal<readonly (readonly Row[])[]>;
  /** New posts that wait to be shown, newest first: nothing moves while somebody reads. */
  readonly waiting: ReadonlySignal<readonly Entry[]>;
  readonly state: ReadonlySignal<PagedState>;
  more(): Promise<void>;
  /** Puts on top what waits. */
  show(): void;
  /** Is pushed new posts until the function that it returns is called. */
  follow(): () => void;
}

/** Pixels from the top: whoever is further down reads, and nothing may move. */
export const readingFrom = 200;

export function timelineOf(name: string, source: TimelineSource): Timeline {
  return keep(`timeline ${name}`, () => createTimeline(source));
}

/** What is pushed: a new entry, or a change of a home timeline. With neither entry nor cursor, that is to be read again. */
interface Pushed {
  readonly edge?: Edge;
  readonly change?: { readonly position: string; readonly edge?: Edge; readonly cursor?: string; readonly id?: string };
}

function createTimeline({ query, live, variables, isGrouped }: TimelineSource): Timeline {
  const { pages, state, begin, more, startAgain } = createPaged<Edge, Entry>(query, variables, isGrouped ? groupedEntryOf : entryOf);
  const arrived = signal<readonly Entry[]>([]);
  /** After the last push; before any, the state of the first page. */
  let place: { readonly after: string } | { readonly since: string } | undefined;
  /** Has to be read again from this position on, once nobody is in the middle of it. */
  let staleSince: string | undefined;
  let refreshes = 0;

  function show(): void {
    if (arrived.peek().length === 0) return;
    // The server knows what an answer belongs to. A reading that is under way may lack what is shown now.
    if (isGrouped && (refreshes > 0 || arrived.peek().some(({ postId }) => postOf(postId).peek()?.isReply))) void refresh();
    batch(() => {
      pages.value = [arrived.peek(), ...pages.peek()];
      arrived.value = [];
    });
  }

  async function refresh(): Promise<void> {
    const atLeast = staleSince;
    staleSince = undefined;
    refreshes += 1;
    await startAgain(atLeast);
    refreshes -= 1;
    arrived.value = arrived.peek().filter(({ cursor }) => !pages.peek().some((page) => page.some((entry) => entry.cursor === cursor)));
  }

  function take({ edge, change }: Pushed): void {
    place = edge ? { after: edge.cursor } : { since: change!.position };
    const added = edge ?? change?.edge;
    if (added) arrived.value = [entryOf(added), ...arrived.peek()];
    else if (change?.cursor !== undefined) {
      const stays = ({ cursor }: Entry) => cursor !== change.cursor;
      arrived.value = arrived.peek().filter(stays);
      pages.value = pages.peek().map((page) => (page.every(stays) ? page : page.filter(stays)));
      // It may still stand in the group of another entry.
      const id = change.id!;
      if (shown.peek().has(id)) void isThere(id).then((isFound) => isFound || (postOf(id).value = null));
    } else {
      staleSince = change!.position;
      if (scrollY < readingFrom) void refresh();
    }
  }

  function follow(): () => void {
    if (live === undefined) return () => {};
    let isOver = false;
    let stop = () => {};
    const run = () => {
      if (isOver) return;
      stop = subscribe<Pushed>({
        query: live,
        variables: () => ({ ...variables, ...(place ?? { since: begin() }) }),
        onNext: take,
        onRefused: ({ code }) => {
          if (!code.startsWith('CURSOR')) return;
          // More was missed than the server pushes again.
          place = undefined;
          void refresh().then(run);
        },
      });
    };
    if (staleSince !== undefined) void refresh();
    run();
    return () => {
      isOver = true;
      stop();
    };
  }

  const rows = computed(() => foldReposts(pages.value));
  const shown = computed(() => new Set(rows.value.flat().map(({ postId }) => postId)));
  const waiting = computed(() => {
    const seen = new Set(shown.value);
    return arrived.value.filter(({ postId }) => !seen.has(postId) && seen.add(postId) && postOf(postId).value !== null);
  });
  return { pages: rows, waiting, state, more, show, follow };
}

interface GroupedPage {
  readonly grouped: readonly { readonly node: Post; readonly startsGroup: boolean; readonly foldedIds: readonly string[] }[];
}

function groupedEntryOf({ cursor, repostedBy, node: { id } }: Edge, page: object): Entry {
  const { grouped } = page as GroupedPage;
  const own = grouped.findIndex(({ node }) => node.id === id);
  const start = grouped.findLastIndex(({ startsGroup }, at) => startsGroup && at <= own);
  const end = grouped.findIndex(({ startsGroup }, at) => startsGroup && at > own);
  const group = grouped.slice(start, end < 0 ? undefined : end).map(({ node, foldedIds }): Member => {
    keepPost(node);
    return { id: node.id, parentId: node.inReplyTo?.id, foldedIds };
  });
  return { cursor, postId: id, repostedBy, group };
}

function entryOf({ cursor, repostedBy, node }: Edge): Entry {
  keepPost(node);
  return { cursor, postId: node.id, repostedBy };
}
