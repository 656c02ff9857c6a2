import { aboutTexts } from './catalogue/about.ts';
import { announcementsTexts } from './catalogue/announcements.ts';
import { appTexts } from './catalogue/app.ts';
import { blocksTexts } from './catalogue/blocks.ts';
import { channelArrivalsTexts } from './catalogue/channel-arrivals.ts';
import { channelCasesTexts } from './catalogue/channel-cases.ts';
import { channelMembersTexts } from './catalogue/channel-members.ts';
import { channelNoticesTexts } from './catalogue/channel-notices.ts';
import { channelActivityTexts } from './catalogue/channel-activity.ts';
import { channelMentionsTexts } from './catalogue/channel-mentions.ts';
import { channelsTexts } from './catalogue/channels.ts';
import { removalsTexts } from './catalogue/removals.ts';
import { channelLogTexts } from './catalogue/channel-log.ts';
import { generalTexts } from './catalogue/general.ts';
import { composerTexts } from './catalogue/composer.ts';
import { dashboardTexts } from './catalogue/dashboard.ts';
import { decisionsTexts } from './catalogue/decisions.ts';
import { directMessagesTexts } from './catalogue/direct-messages.ts';
import { directoryTexts } from './catalogue/directory.ts';
import { domainBlocksTexts } from './catalogue/domain-blocks.ts';
import { domainPurgesTexts } from './catalogue/domain-purges.ts';
import { groupsTexts } from './catalogue/groups.ts';
import { editsTexts } from './catalogue/edits.ts';
import { emailTexts } from './catalogue/email.ts';
import { emailDigestsTexts } from './catalogue/email-digests.ts';
import { exportTexts } from './catalogue/export.ts';
import { fediverseTexts } from './catalogue/fediverse.ts';
import { followOptionsTexts } from './catalogue/follow-options.ts';
import { filtersTexts } from './catalogue/filters.ts';
import { followsTexts } from './catalogue/follows.ts';
import { linkPreviewsTexts } from './catalogue/link-previews.ts';
import { importTexts } from './catalogue/import.ts';
import { listImportTexts } from './catalogue/list-import.ts';
import { listsTexts } from './catalogue/lists.ts';
import { loginTexts } from './catalogue/login.ts';
import { mailTexts } from './catalogue/mail.ts';
import { clipTexts } from './catalogue/clips.ts';
import { mediaTexts } from './catalogue/media.ts';
import { federationAdminTexts } from './catalogue/federation-admin.ts';
import { membersOnlyTexts } from './catalogue/members-only.ts';
import { moderationTexts } from './catalogue/moderation.ts';
import { notificationsTexts } from './catalogue/notifications.ts';
import { notifyDefaultsTexts } from './catalogue/notify-defaults.ts';
import { oauthTexts } from './catalogue/oauth.ts';
import { passwordTexts } from './catalogue/password.ts';
import { pollsTexts } from './catalogue/polls.ts';
import { postsTexts } from './catalogue/posts.ts';
import { movesTexts } from './catalogue/moves.ts';
import { smallCommunityTexts } from './catalogue/small-community.ts';
import { privateNotesTexts } from './catalogue/private-notes.ts';
import { profileFieldsTexts } from './catalogue/profile-fields.ts';
import { profileTexts } from './catalogue/profile.ts';
import { quotePoliciesTexts } from './catalogue/quote-policies.ts';
import { quotesTexts } from './catalogue/quotes.ts';
import { rankedTexts } from './catalogue/ranked.ts';
import { reactionsTexts } from './catalogue/reactions.ts';
import { registrationTexts } from './catalogue/registration.ts';
import { reportsTexts } from './catalogue/reports.ts';
import { scheduledPostsTexts } from './catalogue/scheduled-posts.ts';
import { channelSearchTexts } from './catalogue/channel-search.ts';
import { searchTexts } from './catalogue/search.ts';
import { sessionsTexts } from './catalogue/sessions.ts';
import { settingsTexts } from './catalogue/settings.ts';
import { setupTexts } from './catalogue/setup.ts';
import { threadFollowTexts } from './catalogue/thread-follows.ts';
import { threadsTexts } from './catalogue/threads.ts';
import { timelinesTexts } from './catalogue/timelines.ts';
import { trendsTexts } from './catalogue/trends.ts';
import { webPushTexts } from './catalogue/web-push.ts';
import { welcomeTexts } from './catalogue/welcome.ts';
import { serverTexts } from './server-message.ts';
import { fill, type Language, type Texts, type Translation, type ValuesOf } from './text.ts';

/** The messages of the website, emails and Web Push notifications, by id. The translations were made by a model. */
export const catalogue = {
  ...aboutTexts,
  ...announcementsTexts,
  ...appTexts,
  ...blocksTexts,
  ...channelArrivalsTexts,
  ...channelCasesTexts,
  ...channelMembersTexts,
  ...channelNoticesTexts,
  ...channelActivityTexts,
  ...channelMentionsTexts,
  ...channelsTexts,
  ...removalsTexts,
  ...channelLogTexts,
  ...generalTexts,
  ...composerTexts,
  ...dashboardTexts,
  ...decisionsTexts,
  ...directMessagesTexts,
  ...directoryTexts,
  ...groupsTexts,
  ...editsTexts,
  ...emailTexts,
  ...emailDigestsTexts,
  ...exportTexts,
  ...fediverseTexts,
  ...followOptionsTexts,
  ...filtersTexts,
  ...followsTexts,
  ...linkPreviewsTexts,
  ...importTexts,
  ...domainBlocksTexts,
  ...domainPurgesTexts,
  ...listImportTexts,
  ...listsTexts,
  ...loginTexts,
  ...mailTexts,
  ...mediaTexts,
  ...clipTexts,
  ...federationAdminTexts,
  ...membersOnlyTexts,
  ...moderationTexts,
  ...notificationsTexts,
  ...notifyDefaultsTexts,
  ...oauthTexts,
  ...passwordTexts,
  ...pollsTexts,
  ...postsTexts,
  ...movesTexts,
  ...privateNotesTexts,
  ...smallCommunityTexts,
  ...profileFieldsTexts,
  ...profileTexts,
  ...quotePoliciesTexts,
  ...quotesTexts,
  ...rankedTexts,
  ...reactionsTexts,
  ...registrationTexts,
  ...reportsTexts,
  ...scheduledPostsTexts,
  ...searchTexts,
  ...channelSearchTexts,
  ...serverTexts,
  ...sessionsTexts,
  ...settingsTexts,
  ...setupTexts,
  ...threadsTexts,
  ...threadFollowTexts,
  ...timelinesTexts,
  ...trendsTexts,
  ...webPushTexts,
  ...welcomeTexts,
};

export type MessageId = keyof typeof catalogue;

/** The arguments that follow a message's id, derived from its English text. */
export type MessageValues<Id extends MessageId, Value = string | number> = ValuesOf<(typeof catalogue)[Id]['en'], Value>;

/** Creates the server's `t` function. The website has its own, which loads only one language. */
export function translatorOf(language: Language) {
  return <Id extends MessageId>(id: Id, ...[values]: MessageValues<Id>): string => {
    const message: Texts[string] = catalogue[id];
    return fill<string>(language, message[language], message.en, values).join('');
  };
}

export type Translate = ReturnType<typeof translatorOf>;

/** Returns the messages that exist in one language, by id. */
export function translationsOf(language: Language): Record<string, Translation> {
  return Object.fromEntries(Object.entries<Texts[string]>(catalogue).flatMap(([id, { [language]: text }]) => (text ? [[id, text]] : [])));
}
