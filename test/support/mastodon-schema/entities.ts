// The fields that Mastodon's apps expect in the entities that Starling returns. These are facts about Mastodon's API 4.7, so do not change
// one merely to match a response.

import {
  boolean,
  date,
  either,
  email,
  entity,
  integer,
  language,
  number,
  omissible,
  oneOf,
  optional,
  string,
  time,
  url,
  type Type,
} from './notation.ts';

/** Gives each of several fields the same type. */
const all = (type: Type, names: string): Record<string, Type> => Object.fromEntries(names.split(' ').map((name) => [name, type]));

export const account = entity('Account');
export const status = entity('Status');

const visibility = oneOf('public', 'unlisted', 'private', 'direct');
const quotePolicy = oneOf('public', 'followers', 'nobody');
const field = { name: string, value: string, verified_at: optional(time) };
const mention = { id: string, username: string, acct: string, url };
const hashtag = { name: string, url };

export const emoji = { shortcode: string, url, static_url: url, visible_in_picker: boolean, category: optional(string) };
export const tag = {
  ...hashtag,
  id: string,
  history: [all(string, 'day uses accounts')],
  ...all(optional(boolean), 'following featuring'),
} as const;

const accountFields = {
  ...all(string, 'id username acct display_name note'),
  ...all(url, 'uri avatar avatar_static header header_static'),
  ...all(boolean, 'locked bot group indexable'),
  ...all(integer, 'followers_count following_count statuses_count'),
  ...all(optional(boolean), 'discoverable hide_collections limited memorial noindex suspended'),
  ...all(optional(string), 'avatar_description header_description'),
  url: optional(url),
  created_at: time,
  last_status_at: optional(date),
  emojis: [emoji],
  fields: [field],
  roles: optional([all(string, 'id name color')]),
  moved: optional(account),
} as const;

export const mutedAccount = { ...accountFields, mute_expires_at: optional(time) };

export const credentialAccount: Type = {
  ...accountFields,
  role: { ...all(string, 'id name color permissions'), highlighted: boolean },
  source: {
    ...all(boolean, 'sensitive indexable'),
    ...all(optional(boolean), 'discoverable hide_collections'),
    note: string,
    fields: [field],
    privacy: visibility,
    language: optional(language),
    quote_policy: omissible(quotePolicy),
    follow_requests_count: integer,
    attribution_domains: optional([string]),
  },
};

export const relationship = {
  ...all(string, 'id note'),
  ...all(boolean, 'following followed_by requested requested_by showing_reblogs notifying endorsed'),
  ...all(boolean, 'blocking blocked_by domain_blocking muting muting_notifications'),
  languages: optional([language]),
  muting_expires_at: optional(time),
};

export const suggestion: Type = {
  account,
  sources: [oneOf('featured', 'most_followed', 'most_interactions', 'similar_to_recently_followed', 'friends_of_friends')],
};

const size = optional({
  ...all(optional(integer), 'width height bitrate'),
  ...all(optional(number), 'aspect duration'),
  frame_rate: optional(string),
});

export const attachment = {
  id: string,
  type: oneOf('image', 'gifv', 'video', 'audio', 'unknown'),
  ...all(optional(url), 'url preview_url remote_url'),
  ...all(optional(string), 'description blurhash'),
  meta: optional({ original: size, small: size, focus: optional(all(optional(number), 'x y')) }),
};

export const poll: Type = {
  id: string,
  ...all(boolean, 'expired multiple'),
  expires_at: optional(time),
  options: [{ title: string, votes_count: optional(integer) }],
  votes_count: integer,
  voters_count: optional(integer),
  voted: optional(boolean),
  own_votes: optional([integer]),
  emojis: [emoji],
};

/** The URLs that a card does not have are empty strings. */
const card: Type = {
  ...all(string, 'title description html author_name author_url provider_name provider_url embed_url'),
  ...all(integer, 'width height'),
  url,
  type: oneOf('link', 'photo', 'video', 'rich'),
  authors: [{ name: string, url, account: optional(account) }],
  image: optional(url),
  blurhash: optional(string),
  published_at: optional(time),
};

const filterFields = {
  id: string,
  context: [oneOf('home', 'notifications', 'public', 'thread', 'account')],
  expires_at: optional(time),
} as const;
export const keyword = { id: string, keyword: string, whole_word: boolean };
export const filterV1 = { ...filterFields, phrase: string, ...all(boolean, 'irreversible whole_word') };
export const filter = {
  ...filterFields,
  title: string,
  filter_action: oneOf('warn', 'hide', 'blur'),
  keywords: optional([keyword]),
  statuses: optional([all(string, 'id status_id')]),
};

const quote = {
  state: oneOf(
    'pending',
    'accepted',
    'rejected',
    'revoked',
    'deleted',
    'unauthorized',
    'blocked_account',
    'blocked_domain',
    'muted_account',
  ),
  quoted_status: optional(status),
  quoted_status_id: optional(string),
};

const revision = {
  account,
  ...all(string, 'content spoiler_text'),
  sensitive: boolean,
  created_at: time,
  media_attachments: [attachment],
  emojis: [emoji],
  quote: optional(quote),
} as const;

export const statusEdit = { ...revision, poll: optional({ options: [{ title: string }] }) };

const statusFields: Type = {
  ...revision,
  ...all(string, 'id uri'),
  ...all(integer, 'replies_count reblogs_count favourites_count'),
  ...all(optional(string), 'in_reply_to_id in_reply_to_account_id text'),
  ...all(optional(boolean), 'favourited reblogged bookmarked muted pinned'),
  url: optional(url),
  visibility,
  language: optional(language),
  edited_at: optional(time),
  mentions: [mention],
  tags: [hashtag],
  reblog: optional(status),
  poll: optional(poll),
  card: optional(card),
  application: optional({ name: string, website: optional(url) }),
  filtered: optional([{ filter, ...all(optional([string]), 'keyword_matches status_matches') }]),
  quotes_count: optional(integer),
  quote_approval: optional({
    ...all([oneOf('public', 'followers', 'following', 'unsupported_policy')], 'automatic manual'),
    current_user: oneOf('automatic', 'manual', 'denied', 'unknown'),
  }),
};

export const shared = { Account: accountFields, Status: statusFields };

export const scheduledStatus: Type = {
  id: string,
  scheduled_at: time,
  media_attachments: [attachment],
  params: {
    text: string,
    visibility,
    application_id: integer,
    with_rate_limit: boolean,
    // Mastodon sends `in_reply_to_id` as a number here, and nowhere else. Starling sends a string, which loses no digits.
    ...all(optional(string), 'in_reply_to_id quoted_status_id spoiler_text scheduled_at idempotency'),
    sensitive: optional(boolean),
    language: optional(language),
    media_ids: optional([string]),
    poll: optional({ options: [string], expires_in: integer, ...all(boolean, 'multiple hide_totals') }),
    quote_approval_policy: omissible(quotePolicy),
  },
};

export const newStatus = either(status, scheduledStatus);
export const conversation: Type = { id: string, unread: boolean, accounts: [account], last_status: optional(status) };
export const list = { id: string, title: string, replies_policy: oneOf('followed', 'list', 'none'), exclusive: boolean };

export const report = {
  ...all(string, 'id comment'),
  ...all(boolean, 'action_taken forwarded'),
  ...all(optional([string]), 'status_ids rule_ids'),
  category: oneOf('spam', 'legal', 'violation', 'other'),
  created_at: time,
  action_taken_at: optional(time),
  target_account: account,
};

const notificationFields = {
  group_key: string,
  type: oneOf(
    ...'mention status reblog follow follow_request favourite poll update quote quoted_update'.split(' '),
    ...'admin.sign_up admin.report severed_relationships moderation_warning'.split(' '),
  ),
  report: optional(report),
  fallback: optional({ title: string, ...all(optional(string), 'summary details') }),
  moderation_warning: optional({
    ...all(string, 'id text'),
    action: oneOf('none', 'disable', 'mark_statuses_as_sensitive', 'delete_statuses', 'sensitive', 'silence', 'suspend'),
    created_at: time,
    target_account: account,
    status_ids: optional([string]),
    appeal: optional({ text: string, state: oneOf('approved', 'rejected', 'pending') }),
  }),
};

export const notification = { ...notificationFields, id: string, created_at: time, account, status: optional(status) };

export const groupedNotifications: Type = {
  accounts: [account],
  partial_accounts: optional([{ ...all(string, 'id acct'), ...all(url, 'url avatar avatar_static'), ...all(boolean, 'locked bot') }]),
  statuses: [status],
  notification_groups: [
    {
      ...notificationFields,
      ...all(integer, 'notifications_count most_recent_notification_id'),
      ...all(optional(string), 'page_min_id page_max_id status_id'),
      sample_account_ids: [string],
      latest_page_notification_at: optional(time),
    },
  ],
};

export const notificationPolicy = {
  ...all(string, 'for_not_following for_not_followers for_new_accounts for_private_mentions for_limited_accounts'),
  summary: all(integer, 'pending_requests_count pending_notifications_count'),
};

export const notificationPolicyV1 = {
  ...all(boolean, 'filter_not_following filter_not_followers filter_new_accounts filter_private_mentions'),
  summary: notificationPolicy.summary,
};

export const notificationRequest = {
  ...all(string, 'id notifications_count'),
  ...all(time, 'created_at updated_at'),
  account,
  last_status: optional(status),
};

export const markers = all(omissible({ last_read_id: string, version: integer, updated_at: time }), 'home notifications');

export const announcement: Type = {
  ...all(string, 'id content'),
  ...all(time, 'published_at updated_at'),
  ...all(optional(time), 'starts_at ends_at'),
  all_day: boolean,
  read: optional(boolean),
  mentions: [mention],
  statuses: [{ id: string, url }],
  tags: [hashtag],
  emojis: [emoji],
  reactions: [{ name: string, count: integer }],
};

export const pushSubscription = {
  id: integer,
  endpoint: url,
  server_key: string,
  standard: optional(boolean),
  alerts: all(boolean, 'mention status reblog follow follow_request favourite poll update admin.sign_up admin.report'),
};

export const application = {
  ...all(string, 'id name redirect_uri vapid_key'),
  website: optional(url),
  redirect_uris: [url],
  scopes: [string],
} as const;
export const credentialApplication = {
  ...application,
  ...all(string, 'client_id client_secret'),
  client_secret_expires_at: optional(integer),
};
export const token = { ...all(string, 'access_token token_type scope'), created_at: number };

export const oauthMetadata = {
  ...all(
    url,
    'issuer service_documentation authorization_endpoint token_endpoint revocation_endpoint userinfo_endpoint app_registration_endpoint',
  ),
  ...all([string], 'scopes_supported response_types_supported response_modes_supported grant_types_supported'),
  ...all([string], 'code_challenge_methods_supported token_endpoint_auth_methods_supported'),
};

export const rule = all(string, 'id text hint');
export const page = { content: string, updated_at: time };
export const domainBlock = { ...all(string, 'domain digest'), severity: oneOf('silence', 'suspend'), comment: optional(string) };

const instanceFields = { ...all(string, 'title description version'), languages: [language], rules: [rule] } as const;

const configuration = {
  statuses: all(integer, 'max_characters max_media_attachments characters_reserved_per_url'),
  polls: all(integer, 'max_options max_characters_per_option min_expiration max_expiration'),
  media_attachments: {
    ...all(integer, 'image_size_limit image_matrix_limit video_size_limit video_matrix_limit video_frame_rate_limit'),
    supported_mime_types: [string],
    description_limit: optional(integer),
  },
} as const;

export const instanceV1 = {
  ...instanceFields,
  ...all(string, 'uri short_description'),
  ...all(boolean, 'registrations approval_required invites_enabled'),
  email,
  contact_account: optional(account),
  thumbnail: optional(url),
  urls: { streaming_api: url },
  stats: all(integer, 'user_count status_count domain_count'),
  configuration: { ...configuration, accounts: { max_featured_tags: integer } },
};

export const instance: Type = {
  ...instanceFields,
  domain: string,
  source_url: url,
  api_versions: { mastodon: integer },
  usage: { users: { active_month: integer } },
  thumbnail: { url, blurhash: optional(string) },
  icon: [all(string, 'src size')],
  contact: { email, account: optional(account) },
  registrations: {
    ...all(boolean, 'enabled approval_required'),
    reason_required: optional(boolean),
    message: optional(string),
    url: optional(url),
  },
  configuration: {
    ...configuration,
    accounts: all(integer, 'max_featured_tags max_pinned_statuses'),
    urls: all(optional(url), 'streaming status about privacy_policy terms_of_service'),
    translation: { enabled: boolean },
    limited_federation: optional(boolean),
  },
};
