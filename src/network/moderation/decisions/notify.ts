import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { NetworkServices } from '../../model/context.ts';
import { isStrike, type AnyMeasure, type ChannelMeasure } from './events.ts';
import { findStaff } from '../../identity/roles/roles.ts';
import { headlineOf, outcomeMessages, type ModerationNotice } from '../../../i18n/moderation.ts';

// Emails and Web Push notifications only link to a page that is built from the log, so a failed delivery loses nothing.

export interface NotificationServices extends Pick<NetworkServices, 'logger' | 'pushNotifier'> {
  readonly mail: Pick<NetworkServices['mail'], 'toUsers'>;
}

interface Notice extends ModerationNotice {
  readonly rule?: string;
  readonly words?: string;
  readonly post?: { readonly isMessage?: boolean } | undefined;
  readonly channel?: { readonly name: string; readonly measures: readonly ChannelMeasure[] };
  /** The recipients no longer manage the channel, so they cannot appeal. */
  readonly isFinal?: boolean;
}

/** Notifies a user, or the managers of a channel. It sends one notification, however many actions were taken. */
export async function notifyUser(services: NotificationServices, users: UserId | readonly UserId[], notice: Notice): Promise<void> {
  const { kind, channel, rule, words, isFinal } = notice;
  const measures: readonly AnyMeasure[] | undefined = channel?.measures ?? notice.measures;
  if (kind === 'DECISION' && measures?.length === 0) return;
  const canAppeal = kind === 'DECISION' && isStrike(measures ?? []) && !isFinal;
  const removesPost = notice.measures?.includes('DELETE') && !notice.post?.isMessage;
  const restricts = measures?.some((measure) => measure === 'LIMIT' || measure === 'SUSPEND');
  await notify(services, [users].flat(), {
    path: 'standing',
    headline: (t) => headlineOf(notice, t),
    paragraphs: (t, headline, site) => [
      channel ? t('channelCases.mailNotice', { site, name: channel.name }) : t('mail.moderation.notice', { site }),
      headline,
      ...(rule ? [t('moderationLog.rule', { rule })] : []),
      ...(words ? [t('mail.moderation.message', { message: words })] : []),
      ...(canAppeal
        ? [t(restricts ? 'mail.moderation.restrictionPeriod' : 'mail.moderation.appealPeriod', { days: limits.appealDays })]
        : []),
      ...(canAppeal && removesPost ? [t('removals.appealHint')] : []),
      t(canAppeal ? 'mail.moderation.appeal' : 'mail.moderation.details'),
    ],
  });
}

export function notifyReporters(
  services: NotificationServices,
  reporters: readonly UserId[],
  outcome: keyof typeof outcomeMessages,
): Promise<void> {
  return notify(services, [...new Set(reporters)], {
    path: 'standing',
    headline: (t) => t(outcomeMessages[outcome]),
    paragraphs: (t, headline) => [headline, t('mail.moderation.details')],
  });
}

/** Leaves out names and texts, which must not appear on a lock screen. `except` lists the users who are involved. */
export async function notifyStaff(
  services: NetworkServices,
  messageId: 'reports.pending' | 'appeals.pending',
  except: readonly UserId[],
): Promise<void> {
  const staff = (await findStaff(services)).filter((id) => !except.includes(id));
  await notify(services, staff, {
    path: 'moderation',
    headline: (t) => t(messageId),
    paragraphs: (t, headline) => [headline, t('mail.moderation.queue')],
  });
}

export function notifyOverruled(services: NotificationServices, moderator: UserId): Promise<void> {
  return notify(services, [moderator], {
    path: 'moderation/record',
    headline: (t) => t('appeals.overruled'),
    paragraphs: (t, headline) => [headline, t('mail.moderation.details')],
  });
}

interface Notification {
  readonly path: string;
  /** The subject of the email, and the text of the Web Push notification. */
  readonly headline: (t: Translate) => string;
  /** The body of the email, which the link follows. */
  readonly paragraphs: (t: Translate, headline: string, site: string) => string[];
}

async function notify(
  { mail, pushNotifier, logger }: NotificationServices,
  users: readonly UserId[],
  { path, headline, paragraphs }: Notification,
): Promise<void> {
  if (users.length === 0) return;
  const warn = (cause: unknown) =>
    logger.warn({ error: String(cause) }, 'could not send a moderation notification; the notice is still shown on the website');
  await mail
    .toUsers(users, (t, site) => ({ subject: `${site}: ${headline(t)}`, text: paragraphs(t, headline(t), site), path }))
    .catch(warn);
  await pushNotifier.push(users, (t) => ({ title: t('moderation.title'), body: headline(t), path, tag: path })).catch(warn);
}
