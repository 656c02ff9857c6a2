import { topicBytesMax } from '../../text/tags.ts';

export const contentLimits = {
  // ---- User content
  /** Characters in a handle. This fits every client and a NATS subject. */
  handleLengthMax: 30,
  /** How often a member can change their own handle per window. A typing mistake can be corrected at once, but nobody collects names. */
  handleChangesMax: 4,
  /** The window in which a member's changes of their handle are counted. */
  handleChangesWindowMs: 30 * 24 * 3_600_000,
  /** Graphemes in a post, unless the site sets another length, and in a content warning. A link counts as at most 23. */
  postGraphemesMax: 500,
  /** The longest post length that a site can set. */
  postLengthSettingMax: 10_000,
  /** Bytes of UTF-8 that a post can have for each grapheme of the site's post length, if that is more than the next limit. */
  postBytesPerGrapheme: 8,
  /**
   * Size of a post in UTF-8, with its links in full. A grapheme can contain any number of combining marks, so texts also have a byte
   * limit.
   */
  postBytesMax: 8 * 1024,
  /**
   * Size of a post imported from a personal archive. No grapheme limit applies, because the longest tweets have 25,000 characters of up to
   * four bytes.
   */
  historyPostBytesMax: 128 * 1024,
  /** Emoji that a site can offer as reactions, including the heart. */
  reactionEmojisMax: 20,
  /** Users that a post can mention in `mentions`. As many are recognized in its text. */
  mentionsMax: 50,
  /** Notifications beyond the read marker that a user can mark as read one by one. After that, the marker moves up to the oldest of them. */
  readNotificationsMax: 500,
  /** Muted words per user. */
  mutedWordsMax: 200,
  /** Characters in a muted word, filter title or filter keyword. */
  mutedWordLengthMax: 100,
  /** Filters per user. */
  filtersMax: 400,
  /** Keywords in all of a user's filters. Every post that the user reads is compared with each keyword. */
  filterKeywordsMax: 400,
  /** Followed hashtags and topics per user. */
  followedTagsMax: 100,
  /** Topics of a post. */
  topicsMax: 10,
  /** Size of a topic in UTF-8. */
  topicBytesMax,
  /** How long after a Mastodon app has deleted a channel's post a similar post counts as its redraft. */
  redraftExpectedMs: 24 * 3_600_000,
  /** Such deleted posts with which a new post is compared, starting with the latest. */
  redraftsComparedMax: 20,
  /** How long the members of a channel are told that staff have deleted it. The schema also states it. */
  channelDeletionNoticeMs: 30 * 86_400_000,
  /** Unread posts that are counted in each channel. The schema also states it. */
  channelUnreadMax: 20,
  /** A channel's newest posts, and its threads with the newest replies, that are searched for unread ones and for the latest post. */
  channelPostsExaminedMax: 100,
  /** A thread's newest replies that are searched for unread ones. The schema also states it. */
  threadRepliesExaminedMax: 200,
  /** Followers of a thread for each of whom a reply updates a row. With more, each follower's notifications look the thread up instead. */
  threadFanOutMax: 50,
  /** Managers of a channel. */
  channelManagersMax: 100,
  /** Invitations to a channel that have not been accepted or declined. */
  channelInvitationsMax: 10_000,
  /** Unexpired invitation links of a channel. */
  channelLinksMax: 20,
  /** Days that such a link can be valid. This bounds the harm of a forgotten one. */
  channelLinkDaysMax: 30,
  /** The highest limit on the uses of such a link. The channel's actor keeps the ids of a limited link's users. */
  channelLinkUsesMax: 500,
  /** The users that such a link lists. It counts all of them. */
  channelLinkUsersListedMax: 500,
  /** Default channels. A new member joins all of them in one commit. */
  defaultChannelsMax: 10,
  /** Channels in an invitation to the site. */
  invitationChannelsMax: 10,
  /** Scheduled posts per user. This matches Mastodon. */
  scheduledPostsMax: 300,
  /** Characters of a `beforePost` message that are kept when it rejects a scheduled post. */
  ruleMessageLengthMax: 1_000,
  /** Years that a post can be scheduled ahead. A later date is probably a typing error. */
  scheduleYearsMax: 5,
  /** Private notes per user. Notes about deleted accounts still count. */
  privateNotesMax: 10_000,
  /** Graphemes in a private note. This matches Mastodon. */
  privateNoteGraphemesMax: 2_000,
  /** Size of a private note in UTF-8. */
  privateNoteBytesMax: 32 * 1024,
  /** Lists per user. */
  listsMax: 50,
  /** Members per list. */
  listMembersMax: 500,
  /** Characters in a list title. */
  listTitleLengthMax: 100,
  /** Edits per post. */
  editsMax: 50,
  /** Options per poll. */
  pollOptionsMax: 4,
  /** Graphemes in a poll option. */
  pollOptionGraphemesMax: 50,
  /** Graphemes in a direct message. The byte limit is the same as for a post. */
  messageGraphemesMax: 2_000,
  /** Participants in a conversation, including the user who started it. */
  conversationPeopleMax: 8,
  /** People who can be added to a group conversation over its lifetime. Each former member adds work to every later message. */
  groupAdditionsMax: 50,
  /** Graphemes in the name of a group conversation, which has to fit in a heading. */
  groupNameGraphemesMax: 60,
  /** Bytes in the name of a group conversation, because a grapheme can have any length. */
  groupNameBytesMax: 600,
  /** Unread conversations, and the unread messages in each, are counted up to this number. */
  unreadMessagesMax: 100,
  /** Pinned posts per user. */
  pinsMax: 5,
  /** Thread participants who are notified about a reply. The parent post's author and mentioned users do not count. */
  addresseesMax: 20,
  /**
   * Recent replies that are searched to determine whether the viewer takes part in a thread. This bounds the cost for very long threads.
   */
  participationRepliesMax: 500,
  /**
   * Steps through a reply tree to fill one page. A reply takes at most two, even if it is skipped or the viewer cannot see it. The page ends
   * early at this limit.
   */
  threadWalkStepsMax: 40_000,
  /** Ancestors of a post on its public page, and in a Mastodon app for a logged-in user. Opening the earliest one shows more. */
  contextAncestorsMax: 500,
  /** Descendants of a post in a Mastodon app for a logged-in user. That API cannot paginate them, and other requests wait while they are rendered. */
  contextDescendantsMax: 1_000,
  /** The members that a group of likes, reposts, follows or records counts, because it can be any size. The schema also states it. */
  groupMembersCountedMax: 1_000,
  /** How long a subscriber's badge can include a post that someone else has deleted. The schema also states it. */
  badgeRecheckMs: 10_000,
  /** The groups above the read marker that a badge examines, and the filtered mentions that the Mastodon API turns into requests. */
  notificationsScannedMax: 2_000,
  /** Graphemes in a display name. */
  nameGraphemesMax: 50,
  /** Size of a display name in UTF-8. */
  nameBytesMax: 1_024,
  /** Graphemes in a bio. */
  bioGraphemesMax: 500,
  /** Graphemes in a channel's description, which has room for a community's rules. */
  channelDescriptionGraphemesMax: 5_000,
  /** Size of a bio or a channel's description in UTF-8. */
  bioBytesMax: 8 * 1024,
  /** Fields in a profile. Mastodon apps have room for this many. */
  profileFieldsMax: 4,
  /** Graphemes in the name or the value of a profile field, as in Mastodon. */
  profileFieldGraphemesMax: 255,
  /** Size of the name or the value of a profile field in UTF-8. */
  profileFieldBytesMax: 2 * 1024,
  /** Graphemes in the reason for a report. */
  reportReasonGraphemesMax: 500,
  /** Size of the reason for a report in UTF-8. */
  reportReasonBytesMax: 8 * 1024,
  /** Graphemes in a moderator's explanation, a staff note or an appeal. */
  moderationWordsGraphemesMax: 1_000,
  /** Size of a moderator's explanation, a staff note or an appeal in UTF-8. */
  moderationWordsBytesMax: 16 * 1024,
  /** Reports that one moderation decision closes. The decision's event lists each of them. */
  reportsPerDecisionMax: 1_000,
  /** Days within which a moderation decision can be appealed. A limit or suspension can also be appealed for as long as it applies. */
  appealDays: 30,
  /** Items that the preview of a revert examines. */
  revertPreviewItemsMax: 1_000,
  /** Users whom the preview of a revert names for each kind of change. */
  revertPreviewUsersMax: 50,
  /** How long a post that someone else removed can be restored. It is then deleted permanently, unless it can still be appealed. */
  removalUndoMs: 30 * 24 * 60 * 60 * 1000,
  /** Hours for which a deleted post or direct message can still be reported. */
  reportDeletedHours: 24,
  /** Hours that a temporary limit or suspension can last. */
  measureHoursMax: 366 * 24,
  /** Minimum characters in a password. Argon2id cannot make a shorter one safe. */
  passwordLengthMin: 8,
  /** Maximum characters in a password. This bounds the cost of hashing. */
  passwordLengthMax: 256,
  /** Characters in a search query. Each word needs a lookup. */
  searchLengthMax: 200,
  /** Words of a search that also match in their other forms, starting with the longest. */
  searchInflectedWordsMax: 6,
  /** The share of a gateway's database connections that post searches can use at once. The rest stay available if searches are blocked. */
  searchConnectionShareMax: 0.5,
  /** Post searches that are running or waiting for a connection, per gateway. */
  searchesPendingMax: 1_000,
  /** How long a post search waits for a connection, and then for a lock on the index. */
  searchQueueTimeoutMs: 5_000,
  /** Characters in a `commandId`. */
  commandIdLengthMax: 100,
  /** Characters in a request's `extensions.commandId`, from which the ids of its mutations are derived. */
  requestCommandIdLengthMax: 90,
  /** Running trackers per user. Each one adds work for every incoming message. */
  trackersPerUserMax: 100,

  // ---- Email
  /** Emails of one kind per account per hour. */
  mailsPerAccountMax: 3,
  /** Email requests per IP network, and confirmation emails per recipient, per hour. A school may share both a network and a mailbox. */
  mailsPerClientMax: 100,
  /** Changes of the language of a user's emails per hour. Each one is an event. */
  mailLanguageChangesMax: 60,
  /** How long delivery is retried for an email without a secret link. */
  mailKeptMs: 2 * 24 * 3_600_000,
  /** How long an email about a missed mention or message waits for more, and for the user to read them on the site. */
  digestDelayMs: 3_600_000,
  /** Mentions, conversations and posts in channels that one such email lists, of each kind. It links to the site for the rest. */
  digestItemsMax: 10,
  /** Channels with new posts that are searched for one such email. */
  digestChannelsMax: 100,
  /** Lifetime of an emailed password reset link. The text of the email also states it. */
  resetLinkMs: 3_600_000,
  /** Lifetime of a password reset link that an operator creates. The command's output also states it. */
  operatorLinkMs: 24 * 3_600_000,
  /** Lifetime of an email confirmation link. The text of the email also states it. */
  confirmLinkMs: 24 * 3_600_000,
  /** Lifetime of the link that undoes a change of email address. The text of the email also states it. */
  undoLinkMs: 7 * 24 * 3_600_000,
  /**
   * How long an email address must have been confirmed to receive an undo link. Someone with brief access to an account must not gain a
   * way back in.
   */
  undoAddressAgeMs: 24 * 3_600_000,

  // ---- Video and audio
  /** Size of an uploaded video or audio file. Phones record 4K video at up to about 400 MB a minute. */
  clipBytesMax: 1024 * 1024 * 1024,
  /** Size of a transcoded file. A long video gets a lower bit rate, so that it fits. */
  clipStoredBytesMax: 384 * 1024 * 1024,
  /** Duration of a video. Transcoding must finish within its timeout. */
  videoDurationMsMax: 20 * 60_000,
  /** Duration of an audio file. This is enough for a podcast. */
  audioDurationMsMax: 4 * 3_600_000,
  /** Lowest sample rate of an audio track, in hertz. Telephones use 8,000, and a far lower rate would turn a few bytes into hours of audio. */
  audioSampleRateMin: 4_000,
  /** Pixels in a frame of an uploaded video. This allows 8K. */
  videoPixelsMax: 8_192 * 4_352,
  /** Pixels in a frame of a stored video. Larger videos are scaled down. */
  videoPixelsKept: 1_920 * 1_080,
  /** Pixels in a frame of a video that was converted from HDR. Tone mapping is slow. */
  videoHdrPixelsKept: 1_280 * 720,
  /** Frames per second in a stored video. Further frames are dropped. */
  videoFrameRateKept: 60,
  /** Video and audio files that a node is receiving or has yet to finish. Each needs temporary disk space. */
  clipsWaitingMax: 32,
  /** Unfinished video and audio files per user and node. This is enough for one post. */
  clipsWaitingPerUserMax: 4,
  /** Timeout for reading the headers of a video or audio file. */
  clipProbeMs: 30_000,
  /** How long an upload request waits for transcoding before it responds with status 202. Silent connections are closed soon after. */
  clipResponseMs: 80_000,
  /** Concurrent transcodings per node. Each user gets only one, so that a long video does not block everyone. */
  transcodesAtOnceMax: 2,
  /** Threads that ffmpeg uses for each of decoding, filtering and encoding. */
  transcodeThreads: 2,
  /** Memory that a machine needs to accept video and audio by default. Transcoding a Full HD video takes 300 MB. `--ffmpeg` overrides it. */
  videoMemoryBytesMin: 700 * 1024 * 1024,
  /** Memory of one ffmpeg process. An 8K video needs the most. */
  transcodeMemoryBytesMax: 2 * 1024 * 1024 * 1024,
  /** Timeout for transcoding one file, and for waiting in the queue. */
  transcodeMs: 3_600_000,
  /** Part of a video or audio file that earns one share of CPU time and output. Every file gets one more share. */
  transcodeShareBytes: 32 * 1024,
  /** CPU time of transcoding per share. Only a file of almost nothing but blank frames or silence needs more. */
  transcodeShareCpuMs: 30_000,
  /** Size of the transcoded file per share. */
  transcodeShareOutputBytes: 8 * 1024 * 1024,
  /** Time without a progress report after which a transcoding counts as interrupted. */
  transcodeSilentMs: 30_000,

  // ---- Images
  /** Images, videos and audio files per post, unless the site sets another number with `setMediaPerPost`. */
  mediaPerPostMax: 4,
  /** The highest number that a site can set. Other Starling servers accept no more from a post (`remoteAttachmentsMax`). */
  mediaPerPostSettingMax: 20,
  /** Images, videos and audio files per direct message. */
  mediaPerMessageMax: 4,
  /** Size of a post's alt texts and other file details as JSON, which keeps the post within a commit. Only escaped characters can reach it. */
  mediaJsonBytesMax: 192 * 1024,
  /** Graphemes in alt text. */
  mediaDescriptionGraphemesMax: 1_500,
  /** Size of alt text in UTF-8. */
  mediaDescriptionBytesMax: 8 * 1024,
  /** Size of an uploaded image. */
  mediaBytesMax: 16 * 1024 * 1024,
  /** Pixels in an uploaded image. */
  mediaPixelsMax: 70_000_000,
  /** Pixels in a progressive image. The decoder holds the whole image in memory. */
  mediaProgressivePixelsMax: 34_000_000,
  /** Pixels in an AVIF image. The decoder holds the whole image in memory. */
  mediaAvifPixelsMax: 25_000_000,
  /** Frames in an animation. */
  mediaFramesMax: 500,
  /** Pixels in all frames of an animation. */
  mediaFramePixelsMax: 48_000_000,
  /** Pixels in a stored image. Larger images are scaled down by area, so that tall screenshots stay readable. */
  mediaPixelsKept: 3_840 * 2_160,
  /** Pixels per byte of an uploaded image, beyond those of a stored image. Only a nearly blank image has more, and it takes long to decode. */
  mediaPixelsPerByteMax: 4_000,
  /** Images queued for decoding per gateway. */
  mediaWaitingMax: 32,
  /** Memory of the machine or container that decoding never uses. Images and videos together may use two thirds of the rest. */
  mediaMemorySparedBytes: 192 * 1024 * 1024,
  /** Memory for decoding on even the smallest machine. This is enough for a phone's photo. */
  mediaMemoryBytesMin: 144 * 1024 * 1024,
  /** How long an image waits for other files to release their memory. */
  mediaMemoryWaitMs: 30_000,
  /** Timeout for decoding one image. */
  mediaDecodeMs: 90_000,
  /** Inactivity timeout for an S3 request. */
  mediaStoreMs: 15_000,
  /** How long a failed S3 request is retried while a user waits. */
  mediaStoreRetryMs: 3_000,
  /** How long a failed S3 request is retried in a job, such as a backup. */
  mediaStoreJobRetryMs: 120_000,
  /** Attempts that a job makes at least. One stalled request takes longer than a user's retries may. */
  mediaStoreJobAttemptsMin: 2,
  /** Files that may fail in one pass over a store before it ends. More than that indicate a lock or an outage, and each costs requests. */
  storeFailuresPerPassMax: 50,
  /** Disk space that uploads must leave free. The event log may be on the same disk. */
  mediaFreeBytesMin: 256 * 1024 * 1024,
  /** Timeout for an upload. This allows for a video on a mobile connection. */
  uploadTimeoutMs: 30 * 60_000,
  /** Concurrent uploads per node. */
  uploadsAtOnceMax: 256,
  /** Concurrent uploads per user. */
  uploadsAtOncePerUserMax: 8,
  /** Unused uploads per user. */
  uploadsUnusedMax: 100,
  /** Stored size of a user's unused uploads, beyond which new ones are rejected. */
  uploadsUnusedBytesMax: 2 * 1024 * 1024 * 1024,
  /** A user's latest deleted files that stop counting toward the storage quota at once. Earlier ones do when the cleanup removes them. */
  storageDeletionsMax: 1_000,
  /** Lifetime of an unused upload. */
  uploadLeaseMs: 24 * 3_600_000,
  /**
   * Images that belong to unknown posts and that one cleanup run may delete, or 1% of all images. A larger number suggests that posts were
   * lost. `--sweep-max` changes this limit.
   */
  sweepDoubtfulMax: 100,
} as const;
