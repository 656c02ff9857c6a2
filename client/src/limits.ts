export const defaultTimeoutMs = 30_000;
/** An image can have 16 MiB, and mobile connections are slow. */
export const defaultUploadTimeoutMs = 300_000;
/** A larger file gets that much time for each 16 MiB. */
export const uploadBytesPerTimeout = 16 * 2 ** 20;
/** How often the progress of transcoding is requested. */
export const uploadPollMs = 1_000;
export const defaultRetries = 5;

/** The delay before the first retry. It doubles with each failure. */
export const retryDelayMsMin = 400;
/** If the server asks a request to wait longer than this, the request fails, because somebody is usually waiting for it. */
export const retryDelayMsMax = 10_000;

/** All requests share one call of the token function, so a call that hangs must not block them forever. */
export const tokenTimeoutMs = 10_000;

/** A socket is pinged this often, and replaced if it receives nothing before the next ping. */
export const pingIntervalMs = 10_000;

/** A subscription pauses when it has this many unread events. */
export const bufferedEventsMax = 1_000;

/** The server's limit for one `postStates` subscription. */
export const idsPerSubscription = 100;
/** A subscription that is refused as too complex is repeated with this share of its ids. Halving would waste subscriptions. */
export const batchShrinkFactor = 0.75;
/** A socket can have 50 subscriptions, and the application needs some for itself. */
export const watchSubscriptionsMax = 40;
/** These posts fit in those subscriptions even if each has a complexity of 600. */
export const watchedPostsMax = 1_000;
/** Watched posts are regrouped when they use more than this many subscriptions beyond the minimum. */
export const spareSubscriptionsMax = 5;

/** How long a request for the event feed waits for an event. Many proxies close a silent connection after 30 seconds. */
export const feedWaitSeconds = 20;

/** The server's limits for one batch of a migration. */
export const migrationRowsMax = 1_000;
export const migrationBytesMax = 1024 * 1024;
/** How far ahead a migration looks for the rows of users, unless it is given an array. */
export const migrationLookaheadBytes = 32 * 1024 * 1024;
/** Posts whose dates are far apart are written one at a time. */
export const migrationTimeoutMs = 300_000;

/** Timers with a longer delay fire immediately. */
export const timerMsMax = 2 ** 31 - 1;
