const because = (reason: string, ...operations: string[]) => operations.map((operation) => [operation, reason] as const);
const v1 = (...paths: string[]) => paths.map((path) => `/api/v1/${path}`);

/** The operations that have no probe, and why they need none. */
export const unmeasured: ReadonlyMap<string, string> = new Map([
  ...because('limits.editsMax', 'Post.edits', ...v1('statuses/:id/history')),
  ...because('limits.mediaPerPostSettingMax', 'PostVersion.removedMediaCount'),
  ...because('limits.announcementsMax', ...v1('announcements')),
  ...because('limits.listImportAccountsMax', ...['pending', 'imported', 'failed'].map((state) => `AccountListImport.${state}Count`)),
  ...because('limits.pinsMax', 'User.pinnedPosts'),
  ...because(
    'limits.conversationPeopleMax',
    'Conversation.others',
    'Conversation.unavailableCount',
    'GroupChange.unavailableCount',
    'Message.likeCount',
  ),
  ...because('limits.trackersPerUserMax', 'Query.trackers'),
  ...because('limits.scheduledPostsMax', ...v1('scheduled_statuses', 'scheduled_statuses/:id')),
  ...because(
    'limits.trendSamplePostsMax and limits.trendsMax',
    'Query.trendingPosts',
    'TrendingHashtag.accountCount',
    'HashtagDay.accountCount',
    'HashtagDay.postCount',
    ...v1('trends', 'trends/statuses'),
  ),
  ...because('It reads only the newest rows of an index, and has no further pages.', 'Query.removedTrends'),
  ...because('limits.blockedDomainsMax', ...v1('domain_blocks')),
  ...because('limits.followedTagsMax', ...v1('followed_tags')),
  ...because('limits.groupMembersCountedMax', ...[':key', ':key/accounts'].map((path) => `/api/v2/notifications/${path}`)),
  ...because(
    'limits.notificationsScannedMax',
    '/api/v2/notifications/policy',
    ...v1('notifications/policy', 'notifications/requests', 'notifications/requests/:id'),
  ),
  ...because('limits.listsMax', ...v1('lists', 'lists/:id', 'accounts/:id/lists')),
  ...because(
    'limits.filtersMax and limits.filterKeywordsMax',
    ...v1('filters', 'filters/:id'),
    ...['', '/:id', '/:id/keywords', '/keywords/:id'].map((path) => `/api/v2/filters${path}`),
  ),
  ...because('It grows only by one row for each start of the system.', 'Statistics.runs'),
  ...because('It is the same query as Query.unreadNotifications.', 'ReadNotifications.unread'),
  ...because('It is the same query as Query.unreadNotificationGroups.', 'NotificationChange.unreadGroups'),
  ...because('It is the same query as Query.search.', 'Hashtag.postCount', ...v1('accounts/search')),
  ...because(
    'It is the same query as Query.suggestions.',
    'Suggestion.followedBy',
    '/rest/suggestions',
    '/api/v2/suggestions',
    ...v1('suggestions'),
  ),
  ...because('It is the same query as Query.unreadStanding.', 'StandingChange.unread'),
  ...because('It reads no table.', 'Cluster.shardCount', ...v1('accounts/familiar_followers', 'notifications/requests/merged')),
  ...because('It reads one item by its key.', '/api/v1_alpha/async_refreshes/:id'),
  ...because('It reads one item by its key.', ...v1('statuses/:id/source', 'media/:id', 'notifications/:id', 'markers', 'preferences')),
]);
