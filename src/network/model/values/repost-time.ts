/** In milliseconds since the epoch. */
export interface RepostTime {
  /** When the user reposted, which is the time to show. */
  readonly at: number;
  /** When a migration recorded the repost. Its place in timelines corresponds to this time. */
  readonly migratedAt?: number;
}
