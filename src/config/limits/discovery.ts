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

  // ---- Ranked feeds
  /** Candidates that a feed ranks. Its sources share them equally. */
  feedCandidatesMax: 1_000,
  /** Factor by which a feed widens its search if most of the popular posts cannot be shown, owe their place to reactions that do not count, or are by a few authors. */
  feedSearchDepth: 8,
  /** Sources of an extension's feed. */
  feedSourcesMax: 10,
  /** Feeds that one request can rank. Later pages do not count. */
  feedsPerRequestMax: 10,
  /** Followed users whose likes the source `liked` reads. They are the most recently followed ones. */
  feedLikersMax: 200,
  /** Newest likes of the viewer that a feed's score function knows about. */
  feedViewerLikesMax: 500,
  /** How long a gateway reuses the candidates of the source `popular`. A request with a later `atLeast` reads them again. */
  feedSiteCachedMs: 10_000,
  /** Time that an extension's score function can take for all candidates of one request. */
  feedScoringTimeoutMs: 500,
  /** How long a gateway refuses to rank a feed whose score function was too slow. */
  feedPauseMs: 10_000,
  /** Accounts whose replies count toward a post's rank. */
  rankedRepliersMax: 500,
  /** Replies that the order `BEST` ranks. All others follow, oldest first. */
  bestRepliesMax: 200,
  /** Replies by a post's author, and again by the viewer, that the order `BEST` puts first. Their others are ranked like anyone's. */
  leadingRepliesMax: 5,
  /** How long the cursors of a feed, or of the order `BEST`, stay valid after the first page. */
  rankingLifetimeMs: 2 * 3_600_000,
  /** Stored rankings per user, for feeds and again for replies. The oldest then expire early. */
  rankingsPerUserMax: 300,
  /** Stored rankings of all visitors together, for feeds and again for replies. Visitors who get the same order share one. */
  rankingsOfVisitorsMax: 5_000,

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
