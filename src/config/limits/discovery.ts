export const discoveryLimits = {
  // ---- Link previews
  /** Length of a URL that gets a preview. */
  previewUrlLengthMax: 2_000,
  /** Length of a preview's title or site name. Longer text is shortened. */
  previewTitleLengthMax: 200,
  /** Length of a preview's description or alt text. Longer text is shortened. */
  previewDescriptionLengthMax: 300,
  /** Part of a linked page that is read, after decompression. Some pages have large scripts before their metadata. */
  previewPageBytesMax: 1024 * 1024,
  /** Size of a linked page's oEmbed description. */
  previewOembedBytesMax: 64 * 1024,
  /** Size of the cookies that a linked site can set while one preview is fetched. */
  previewCookieBytesMax: 8 * 1024,
  /** Size of a linked page's image. A larger image is omitted. */
  previewImageBytesMax: 5 * 1024 * 1024,
  /** Timeout for a linked page, and again for its image. It includes redirects and oEmbed. */
  previewTimeoutMs: 10_000,
  /** Redirects that are followed, including `<meta>` refreshes and the request for oEmbed. Shortened links often need several. */
  previewRedirectsMax: 5,
  /** Attempts to fetch a page after a network error, a server error or throttling. */
  previewAttemptsMax: 3,
  /** Linked hosts that one gateway process contacts at once. It fetches one link of each host at a time. */
  previewHostsAtOnceMax: 32,
  /** Queued previews per user. Further posts get none, so that one user's slow links cannot occupy a gateway. */
  previewsQueuedPerUserMax: 16,
  /** Pages fetched per user and hour. Further links wait in the queue. */
  previewFetchesPerUserMax: 100,
  /** Pages fetched per linked host and minute. Further links wait in the queue. */
  previewFetchesPerHostMax: 60,
  /** How long a preview can wait in the queue. */
  previewQueuedMs: 3_600_000,
  /** How long a fetched page is reused for other posts. */
  previewCachedMs: 24 * 3_600_000,
  /** How long a page without a preview is not fetched again. */
  previewFailureCachedMs: 10 * 60_000,

  // ---- Trends
  /** Accounts that must use a hashtag, or like or repost a post, before it trends. One person cannot start a trend, but a small site has some. */
  trendAccountsMin: 2,
  /** Days from which posts count toward trends, including today. Mastodon apps chart this many. */
  trendDays: 7,
  /** Newest posts that are read to compute trends. On a busy site, they cover fewer days. */
  trendSamplePostsMax: 20_000,
  /** Newest likes, and newest reposts, that count toward a trending post. */
  trendReactionsMax: 500,
  /** Trending hashtags, and trending posts. */
  trendsMax: 100,
  /** Trending posts per author. */
  trendsPerAuthorMax: 3,
} as const;
