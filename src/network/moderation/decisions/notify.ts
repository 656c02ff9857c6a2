import type { UserId } from '../../../events/ids.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { NetworkServices } from '../../model/context.ts';
import { reportOutcome } from './events.ts';
import type { Measure } from './events.ts';
import { findStaff } from '../../identity/roles/roles.ts';
import { headlineOf, outcomeMessages } from '../../../i18n/moderation.ts';
import type { ModerationNotice } from '../../../i18n/moderation.ts';

// Emails and Web Push notifications only link to a page that is built from the log, so a failed delivery loses nothing.

export interface NotificationServices extends Pick<NetworkServices, 'logger' | 'pushNotifier'> {
  readonly mail: Pick<NetworkServices['mail'], 'toUsers'>;
}

/** Sends one notification, however many actions were taken. */
export async function notifyUser(
  services: NotificationServices,
  user: UserId,
  notice: ModerationNotice & { rule?: string; words?: string; post?: { readonly isMessage?: boolean } | undefined },
): Promise<void> {
  const { kind, measures, rule, words } = notice;
  if (kind === 'DECISION' && measures?.length === 0) return;
  await notify(services, [user], 'standing', (t) => [
    headlineOf(notice, t),
    ...(rule ? [t('moderationLog.rule', { rule })] : []),
    ...(words ? [words] : []),
  ]);
}

export function notifyReporters(services: NotificationServices, reporters: readonly UserId[], measures: readonly Measure[]): Promise<void> {
  return notify(services, [...new Set(reporters)], 'standing', (t) => [t(outcomeMessages[reportOutcome(measures)])]);
}

/** Leaves out names and texts, which must not appear on a lock screen. `except` lists the users who are involved. */
export async function notifyStaff(
  services: NetworkServices,
  messageId: 'reports.pending' | 'appeals.pending',
  except: readonly UserId[],
): Promise<void> {
  const staff = (await findStaff(services)).filter((id) => !except.includes(id));
  await notify(services, staff, 'moderation', (t) => [t(messageId)]);
}

type Paragraphs = (t: Translate) => [headline: string, ...more: string[]];

async function notify(
  { mail, pushNotifier, logger }: NotificationServices,
  users: readonly UserId[],
  path: string,
  paragraphs: Paragraphs,
): Promise<void> {
  if (users.length === 0) return;
  const warn = (cause: unknown) =>
    logger.warn({ error: String(cause) }, 'could not send a moderation notification; the notice is still shown on the website');
  await mail.toUsers(users, (t, site) => ({ subject: `${site}: ${paragraphs(t)[0]}`, text: paragraphs(t), path })).catch(warn);
  await pushNotifier.push(users, (t) => ({ title: t('moderation.title'), body: paragraphs(t)[0], path, tag: path })).catch(warn);
}
