/** Mastodon serves actors, posts and pins from a cache for this long, and a change does not clear it. Any server's request can fill it. */
export const remoteCacheMs = 180_000;
