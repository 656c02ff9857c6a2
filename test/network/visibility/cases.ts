import type { RestrictedAudience } from '../../../src/network/model/values/audience.ts';

/** How the steps name each restricted audience. `Scenario` turns the name into a post's details. */
export const audienceSteps = { followers: 'followers-only', channel: 'in-channel' } as const satisfies Record<RestrictedAudience, string>;
export type AudienceStep = 'public' | 'unlisted' | 'in-open-channel' | (typeof audienceSteps)[RestrictedAudience];

export type Role = 'author' | 'viewer' | 'reposter' | 'other' | 'channel';

/** One event. In a text, `@viewer` and `@other` stand for those users' first handles, and `@renamed` for the one that `renames` gives. */
export type Step =
  | `${Role} ${'follows' | 'unfollows' | 'accepts' | 'removes' | 'hides' | 'blocks' | 'unblocks' | 'mutes' | 'promotes' | 'demotes'} ${Role}`
  | `${Role} ${'registers' | 'locks' | 'unlocks' | 'is-limited' | 'is-suspended' | 'is-restored' | 'is-deleted' | 'reposts'}`
  | `${Role} ${'renames' | `${'takes' | 'forgets'} ${Role}`}`
  | `author ${'posts' | 'imports'} ${AudienceStep}${'' | ` replying-to ${Role}`}${'' | `: ${string}`}`
  | `author narrows ${'unlisted' | 'followers-only' | 'in-channel'}`
  | `author edits: ${string}`
  | 'author deletes';

/** `link` is the post requested by its id. `profile` is the author's profile, and `channel` is the channel's page. */
export type Surface = 'link' | 'profile' | 'home' | 'public' | 'channel';

export interface Case {
  /** Everyone who does not register in a step is registered beforehand. */
  readonly steps: readonly Step[];
  /** Where the post is visible after the last step. */
  readonly visible: readonly Surface[];
  readonly as?: 'author' | 'anonymous';
  /** What a subscription that was open all along delivers, if that differs: it does not go back for a post that became visible later. */
  readonly live?: readonly Surface[];
  /** The channel's page shows the post, but its author's profile does not. */
  readonly isOnlyInChannel?: true;
}

const everywhere = ['link', 'profile', 'home', 'public'] as const;
const exceptHome = ['link', 'profile', 'public'] as const;
const exceptPublic = ['link', 'profile', 'home'] as const;
const exceptFeeds = ['link', 'profile'] as const;
const nowhere = [] as const;

const inChannel = ['link', 'home', 'channel'] as const;
const following = 'viewer follows author';
const joined = 'viewer follows channel';
const admitted = ['channel locks', joined, 'channel accepts viewer'] as const;
const managing = [...admitted, 'channel promotes viewer'] as const;
const exceptChannelInHome = ['link', 'channel'] as const;

export const cases: Readonly<Record<string, Case>> = {
  // Audiences.
  'public post, anonymous': { steps: ['author posts public'], visible: exceptHome, as: 'anonymous' },
  'public post, stranger': { steps: ['author posts public'], visible: exceptHome },
  'public post, follower': { steps: [following, 'author posts public'], visible: everywhere },
  'unlisted post, anonymous': { steps: ['author posts unlisted'], visible: exceptFeeds, as: 'anonymous' },
  'unlisted post, follower': { steps: [following, 'author posts unlisted'], visible: exceptPublic },
  'followers-only, anonymous': { steps: ['author posts followers-only'], visible: nowhere, as: 'anonymous' },
  'followers-only, stranger': { steps: ['author posts followers-only'], visible: nowhere },
  'followers-only, author': { steps: ['author posts followers-only'], visible: exceptPublic, as: 'author' },
  'followers-only, follower': { steps: [following, 'author posts followers-only'], visible: exceptPublic },
  'followers-only, later follower': { steps: ['author posts followers-only', following], visible: exceptPublic, live: nowhere },
  'followers-only, former follower': { steps: [following, 'author posts followers-only', 'viewer unfollows author'], visible: nowhere },
  'followers-only, followed by the author': { steps: ['author follows viewer', 'author posts followers-only'], visible: nowhere },
  'followers-only, follow requested': { steps: ['author locks', following, 'author posts followers-only'], visible: nowhere },
  'followers-only, request accepted': {
    steps: ['author locks', following, 'author accepts viewer', 'author posts followers-only'],
    visible: exceptPublic,
  },
  'followers-only, replied to': { steps: ['author posts followers-only replying-to viewer'], visible: exceptFeeds },
  'followers-only, reply to someone else': { steps: ['author posts followers-only replying-to other'], visible: nowhere },

  // A migration narrows an audience.
  'narrowed to followers, anonymous': {
    steps: ['author posts public', 'author narrows followers-only'],
    visible: nowhere,
    as: 'anonymous',
  },
  'narrowed to followers, stranger': { steps: ['author posts public', 'author narrows followers-only'], visible: nowhere },
  'narrowed to followers, follower': { steps: [following, 'author posts public', 'author narrows followers-only'], visible: exceptPublic },
  'narrowed to followers, mentioned': { steps: ['author posts public: @viewer', 'author narrows followers-only'], visible: exceptFeeds },
  'narrowed to followers, then edited': {
    steps: ['author posts unlisted', 'author narrows followers-only', 'author edits: hi'],
    visible: nowhere,
  },
  'narrowed to followers after a repost': {
    steps: ['viewer follows reposter', 'author posts public', 'reposter reposts', 'author narrows followers-only'],
    visible: nowhere,
  },
  'narrowed to followers after an import': { steps: ['author imports public', 'author narrows followers-only'], visible: nowhere },
  'narrowed to unlisted, stranger': { steps: ['author posts public', 'author narrows unlisted'], visible: exceptFeeds },
  'channel made private, stranger': {
    steps: ['author posts in-open-channel', 'channel locks', 'author narrows in-channel'],
    visible: nowhere,
  },
  'channel made private, member': {
    steps: [joined, 'author posts in-open-channel', 'channel locks', 'author narrows in-channel'],
    visible: inChannel,
  },
  'channel made private, later request': {
    steps: ['author posts in-open-channel', 'channel locks', 'author narrows in-channel', joined],
    visible: nowhere,
  },

  // Mentions.
  mentioned: { steps: ['author posts followers-only: @viewer'], visible: exceptFeeds },
  'someone else mentioned': { steps: ['author posts followers-only: @other'], visible: nowhere },
  'mention added by an edit': { steps: ['author posts followers-only', 'author edits: @viewer'], visible: exceptFeeds, live: nowhere },
  'mention kept by an edit': { steps: ['author posts followers-only: @viewer', 'author edits: hi @viewer'], visible: exceptFeeds },
  'mention removed by an edit': { steps: ['author posts followers-only: @viewer', 'author edits: hi'], visible: nowhere },
  'mention replaced by an edit': { steps: ['author posts followers-only: @viewer', 'author edits: @other'], visible: nowhere },
  'mentioned in an imported post': { steps: ['author imports followers-only: @viewer'], visible: exceptFeeds },

  // A rename never changes who can read a post.
  'mentioned, then renamed': { steps: ['author posts followers-only: @viewer', 'viewer renames'], visible: exceptFeeds },
  'mentioned by the new name': { steps: ['viewer renames', 'author posts followers-only: @renamed'], visible: exceptFeeds },
  'mentioned by a former name': { steps: ['viewer renames', 'author posts followers-only: @viewer'], visible: exceptFeeds },
  'mentioned by a name that is forgotten later': {
    steps: ['author posts followers-only: @viewer', 'viewer renames', 'viewer forgets viewer'],
    visible: exceptFeeds,
  },
  'named by a forgotten name': {
    steps: ['viewer renames', 'viewer forgets viewer', 'author posts followers-only: @viewer'],
    visible: nowhere,
  },
  'took a name that an old post has': { steps: ['author posts followers-only: @renamed', 'viewer renames'], visible: nowhere },
  'took the name of the mentioned user': {
    steps: ['author posts followers-only: @other', 'other renames', 'viewer takes other', 'author edits: hi @other'],
    visible: nowhere,
  },
  'mentioned by a released name': {
    steps: ['other renames', 'viewer takes other', 'author posts followers-only: @other'],
    visible: exceptFeeds,
  },
  'mentioned before a swap': {
    steps: ['author posts followers-only: @viewer', 'viewer renames', 'other takes viewer', 'viewer takes other'],
    visible: exceptFeeds,
  },
  'former name mentioned after a swap': {
    steps: ['viewer renames', 'other takes viewer', 'viewer takes other', 'author posts followers-only: @viewer'],
    visible: nowhere,
  },
  'renamed author, follower': { steps: [following, 'author renames', 'author posts followers-only'], visible: exceptPublic },
  'renamed author, blocked': { steps: ['viewer blocks author', 'author renames', 'author posts public'], visible: nowhere },

  // A handle that nobody had when it was written is only text.
  'handle registered later': { steps: ['author posts followers-only: @viewer', 'viewer registers'], visible: nowhere },
  'handle registered later, kept by an edit': {
    steps: ['author posts followers-only: @viewer', 'viewer registers', 'author edits: hi @viewer'],
    visible: nowhere,
  },
  'handle registered before the edit that adds it': {
    steps: ['author posts followers-only', 'viewer registers', 'author edits: @viewer'],
    visible: exceptFeeds,
    live: nowhere,
  },
  'handle registered after the edit that adds it': {
    steps: ['author posts followers-only', 'author edits: @viewer', 'viewer registers'],
    visible: nowhere,
  },
  'handle registered after an import': { steps: ['author imports followers-only: @viewer', 'viewer registers'], visible: nowhere },
  'handle registered later and muted': {
    steps: [following, 'author posts public: @other', 'other registers', 'viewer mutes other'],
    visible: everywhere,
  },
  'handle registered later and blocking': {
    steps: [following, 'author posts public: @other', 'other registers', 'other blocks viewer'],
    visible: everywhere,
  },
  'handle registered later and muted, edited': {
    steps: [following, 'author posts public: @other', 'other registers', 'viewer mutes other', 'author edits: hi @other'],
    visible: everywhere,
  },
  'handle registered later and muted, reposted': {
    steps: ['viewer follows reposter', 'author posts public: @other', 'other registers', 'viewer mutes other', 'reposter reposts'],
    visible: everywhere,
  },

  // Blocks hide a post everywhere. Mutes, and blocks with the other people involved, only hide it in feeds.
  'author blocked': { steps: [following, 'author posts public', 'viewer blocks author'], visible: nowhere },
  'blocked by the author': { steps: [following, 'author blocks viewer', 'author posts public'], visible: nowhere },
  'blocked by the author, mentioned': { steps: ['author blocks viewer', 'author posts followers-only: @viewer'], visible: nowhere },
  'unblocked, which does not restore the follow': {
    steps: [following, 'author blocks viewer', 'author unblocks viewer', 'author posts public'],
    visible: exceptHome,
  },
  'author muted': { steps: [following, 'viewer mutes author', 'author posts public'], visible: exceptFeeds },
  'muted by the author': { steps: [following, 'author mutes viewer', 'author posts public'], visible: everywhere },
  'mentions a muted user': { steps: [following, 'viewer mutes other', 'author posts public: @other'], visible: exceptFeeds },
  'mentions a blocked user': { steps: [following, 'author posts public: @other', 'viewer blocks other'], visible: exceptFeeds },
  'mentions a blocking user': { steps: [following, 'other blocks viewer', 'author posts public: @other'], visible: exceptFeeds },
  'edit mentions a muted user': {
    steps: [following, 'viewer mutes other', 'author posts public', 'author edits: @other'],
    visible: exceptFeeds,
  },
  'edit removes a muted user': {
    steps: [following, 'viewer mutes other', 'author posts public: @other', 'author edits: hi'],
    visible: everywhere,
    live: ['profile'],
  },
  'own post mentions a muted user': { steps: ['author mutes other', 'author posts public: @other'], visible: everywhere, as: 'author' },
  'replies to a muted user': {
    steps: [following, 'viewer follows other', 'viewer mutes other', 'author posts public replying-to other'],
    visible: exceptFeeds,
  },
  'replies to a followed user': {
    steps: [following, 'viewer follows other', 'author posts public replying-to other'],
    visible: everywhere,
  },
  'replies to a stranger': { steps: [following, 'author posts public replying-to other'], visible: exceptHome },
  'repost by a muted user': {
    steps: ['viewer follows reposter', 'viewer mutes reposter', 'author posts public', 'reposter reposts'],
    visible: exceptHome,
  },
  'repost mentions a muted user': {
    steps: ['viewer follows reposter', 'viewer mutes other', 'author posts public: @other', 'reposter reposts'],
    visible: exceptFeeds,
  },

  // Deletion and moderation.
  'post deleted': { steps: [following, 'author posts public', 'author deletes'], visible: nowhere },
  'author deleted': { steps: [following, 'author posts public', 'author is-deleted'], visible: nowhere },
  'author suspended': { steps: [following, 'author posts public', 'author is-suspended'], visible: nowhere },
  'author suspended, anonymous': { steps: ['author posts public', 'author is-suspended'], visible: nowhere, as: 'anonymous' },
  'author restored': { steps: [following, 'author posts public', 'author is-suspended', 'author is-restored'], visible: everywhere },
  'mentions a suspended user': { steps: [following, 'author posts public: @other', 'other is-suspended'], visible: everywhere },
  'author limited, anonymous': { steps: ['author is-limited', 'author posts public'], visible: nowhere, as: 'anonymous' },
  'author limited, stranger': { steps: ['author posts public', 'author is-limited'], visible: nowhere },
  'author limited, mentioned': { steps: ['author is-limited', 'author posts followers-only: @viewer'], visible: nowhere },
  'author limited, replied to': { steps: ['author is-limited', 'author posts public replying-to viewer'], visible: nowhere },
  'author limited, follower': { steps: [following, 'author is-limited', 'author posts public'], visible: exceptPublic },
  'author limited, author': { steps: ['author is-limited', 'author posts public'], visible: exceptPublic, as: 'author' },
  'author limited, reposted': {
    steps: ['viewer follows reposter', 'author posts public', 'reposter reposts', 'author is-limited'],
    visible: nowhere,
  },

  // Channels. Only membership gives access to a private one, and its posts reach neither profiles nor the author's followers.
  'channel, member': { steps: [...admitted, 'author posts in-channel'], visible: inChannel },
  'channel, later member': { steps: ['author posts in-channel', ...admitted], visible: inChannel, live: nowhere },
  'channel, anonymous': { steps: ['author posts in-channel'], visible: nowhere, as: 'anonymous' },
  'channel, stranger': { steps: ['author posts in-channel'], visible: nowhere },
  'channel, follower of the author': { steps: [following, 'author posts in-channel'], visible: nowhere },
  'channel, mentioned outsider': { steps: ['author posts in-channel: @viewer'], visible: nowhere },
  'channel, outsider mentioned by an edit': { steps: ['author posts in-channel', 'author edits: @viewer'], visible: nowhere },
  'channel, outsider replied to': { steps: ['author posts in-channel replying-to viewer'], visible: nowhere },
  'channel, join requested': { steps: ['channel locks', joined, 'author posts in-channel'], visible: nowhere },
  'channel, removed member': { steps: [...admitted, 'author posts in-channel', 'channel removes viewer'], visible: nowhere },
  'channel, banned member': { steps: [...admitted, 'author posts in-channel', 'channel blocks viewer'], visible: nowhere },
  'channel, member and follower': { steps: [following, ...admitted, 'author posts in-channel'], visible: inChannel },
  'open channel, private author, stranger': {
    steps: ['author locks', 'author posts in-open-channel'],
    visible: exceptChannelInHome,
    isOnlyInChannel: true,
  },
  'open channel, author made private, stranger': {
    steps: ['author posts in-open-channel', 'author locks'],
    visible: exceptChannelInHome,
    isOnlyInChannel: true,
  },
  'open channel, author made public, stranger': {
    steps: ['author locks', 'author unlocks', 'author posts in-open-channel'],
    visible: exceptChannelInHome,
  },
  'open channel, private author, follower': {
    steps: [following, 'author locks', 'author posts in-open-channel'],
    visible: exceptChannelInHome,
  },
  'open channel, private author, removed follower': {
    steps: [following, 'author locks', 'author posts in-open-channel', 'author removes viewer'],
    visible: exceptChannelInHome,
    isOnlyInChannel: true,
  },
  'open channel, private author, member': { steps: [joined, 'author locks', 'author posts in-open-channel'], visible: inChannel },
  'open channel, private author, author': {
    steps: ['author locks', 'author posts in-open-channel'],
    visible: exceptChannelInHome,
    as: 'author',
  },
  'channel, edited': { steps: [...admitted, 'author posts in-channel', 'author edits: @other'], visible: inChannel },
  'channel, hidden from home': { steps: [...admitted, 'viewer hides channel', 'author posts in-channel'], visible: ['link', 'channel'] },
  'channel, author muted': { steps: [...admitted, 'viewer mutes author', 'author posts in-channel'], visible: ['link'] },
  'channel, blocked by the author': { steps: [...admitted, 'author blocks viewer', 'author posts in-channel'], visible: nowhere },
  'channel, author limited': { steps: [...admitted, 'author is-limited', 'author posts in-channel'], visible: nowhere },
  'channel, author suspended': { steps: [...admitted, 'author posts in-channel', 'author is-suspended'], visible: nowhere },
  'channel, post deleted': { steps: [...admitted, 'author posts in-channel', 'author deletes'], visible: nowhere },
  'channel suspended': { steps: [...admitted, 'author posts in-channel', 'channel is-suspended'], visible: nowhere },
  'channel restored': {
    steps: [...admitted, 'author posts in-channel', 'channel is-suspended', 'channel is-restored'],
    visible: inChannel,
  },
  'channel deleted': { steps: [...admitted, 'author posts in-channel', 'channel is-deleted'], visible: nowhere },
  'channel, author who is a member': { steps: ['author follows channel', 'author posts in-channel'], visible: inChannel, as: 'author' },
  'channel, removed author': {
    steps: ['author follows channel', 'author posts in-channel', 'channel removes author'],
    visible: ['link'],
    as: 'author',
  },
  'channel deleted, author': {
    steps: ['author follows channel', 'author posts in-channel', 'channel is-deleted'],
    visible: ['link'],
    as: 'author',
  },
  'open channel, member': { steps: [joined, 'author posts in-open-channel'], visible: inChannel },
  'open channel, anonymous': { steps: ['author posts in-open-channel'], visible: ['link', 'channel'], as: 'anonymous' },
  'open channel, follower of the author': { steps: [following, 'author posts in-open-channel'], visible: ['link', 'channel'] },
  'open channel, banned': { steps: ['channel blocks viewer', 'author posts in-open-channel'], visible: nowhere },
  'manager, blocked by the author': {
    steps: [...managing, 'author blocks viewer', 'author posts in-channel'],
    visible: exceptChannelInHome,
  },
  'manager, author blocked': { steps: [...managing, 'viewer blocks author', 'author posts in-channel'], visible: exceptChannelInHome },
  'manager, author muted': { steps: [...managing, 'viewer mutes author', 'author posts in-channel'], visible: exceptChannelInHome },
  'manager, author limited': { steps: [...managing, 'author is-limited', 'author posts in-channel'], visible: exceptChannelInHome },
  'manager, post mentions someone who blocks them': {
    steps: [...managing, 'other blocks viewer', 'author posts in-channel: @other'],
    visible: exceptChannelInHome,
  },
  'manager, author suspended': { steps: [...managing, 'author posts in-channel', 'author is-suspended'], visible: nowhere },
  'manager, channel suspended': { steps: [...managing, 'author posts in-channel', 'channel is-suspended'], visible: nowhere },
  'manager, blocked outside the channel': { steps: [...managing, 'author blocks viewer', 'author posts public'], visible: nowhere },
  'former manager, blocked by the author': {
    steps: [...managing, 'author blocks viewer', 'author posts in-channel', 'channel demotes viewer'],
    visible: nowhere,
  },
  'open channel suspended': { steps: ['author posts in-open-channel', 'channel is-suspended'], visible: nowhere, as: 'anonymous' },
};
