import type { UserId } from '../../../../events/ids.ts';
import type { Relations } from './relations.ts';

/** The total length of the cached lists, at which they are dropped. Each list counts as `overheadPerList` entries more. */
const cachedMax = 250_000;
const overheadPerList = 50;

/** The followees of a viewer who have fetched posts. */
export interface FetchedFollowees {
  /** Those who have a fetched post with this date or a later one. It may include users who have just been unfollowed. */
  since(time: number): UserId[];
}

/** The date of each remote user's newest fetched post. Most home pages end above all of these dates, and find that out in constant time. */
export class FetchedDates {
  readonly #relations: Relations;
  /** By user number. The date is unknown, and therefore infinite, for a group. */
  readonly #newest = new Map<number, number>();
  /** The numbers of a viewer's followees who have a date, latest first. */
  readonly #byViewer = new Map<UserId, Int32Array>();
  #cached = 0;

  constructor(relations: Relations) {
    this.#relations = relations;
  }

  add(user: UserId, time: number): void {
    const number = this.#relations.numberOf(user);
    if (time <= (this.#newest.get(number) ?? -Infinity)) return;
    this.#newest.set(number, time);
    this.#clear();
  }

  /** Call this when the viewer follows or unfollows someone. */
  forget(viewer: UserId): void {
    this.#byViewer.delete(viewer);
  }

  /** Undefined if there are none. */
  followeesOf(viewer: UserId): FetchedFollowees | undefined {
    if (this.#newest.size === 0) return undefined;
    const followees = this.#byViewer.get(viewer) ?? this.#collect(viewer);
    if (followees.length === 0) return undefined;
    return {
      since: (time) => {
        const end = followees.findIndex((followee) => this.#newest.get(followee)! < time);
        return Array.from(end < 0 ? followees : followees.subarray(0, end), (followee) => this.#relations.idOf(followee));
      },
    };
  }

  #collect(viewer: UserId): Int32Array {
    const dateOf = (followee: number) => Math.min(this.#newest.get(followee)!, Number.MAX_SAFE_INTEGER);
    const followees = this.#relations
      .followees(viewer)
      .filter((followee) => this.#newest.has(followee))
      .toSorted((a, b) => dateOf(b) - dateOf(a));
    if (this.#cached > cachedMax) this.#clear();
    this.#cached += followees.length + overheadPerList;
    this.#byViewer.set(viewer, followees);
    return followees;
  }

  #clear(): void {
    this.#byViewer.clear();
    this.#cached = 0;
  }
}
