import type { UserId } from '../../../events/ids.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import { findAddress } from '../email/queries.ts';
import type { NetworkServices } from '../../model/context.ts';
import { consumeMailQuota } from '../../instance/mail/rate-limits.ts';
import type { MailContent } from '../../instance/mail/compose.ts';

export type SecurityChange =
  | { readonly kind: 'passkey-added' | 'provider-linked' | 'recovery-code-created' | 'method-removed' }
  | { readonly kind: 'password-changed' | 'password-reset' | 'account-recovered' }
  | { readonly kind: 'handle-changed'; readonly former: string }
  | { readonly kind: 'app-authorized'; readonly app: string };

/**
 * Emails the owner about a change in how the account can be accessed. Each kind has its own rate limit, so that a flood of one kind
 * cannot hide another. It never throws, because the change has been made and its response must not be lost.
 */
export async function sendSecurityNotice(services: NetworkServices, userId: UserId, change: SecurityChange): Promise<void> {
  const { database, mail, logger } = services;
  try {
    const owner = mail.enabled ? await findAddress(database, userId) : undefined;
    if (owner === undefined) return;
    const { allowed } = await consumeMailQuota(services, 'security notices of user', `${userId} ${owner.address} ${change.kind}`);
    if (allowed) await mail.toUsers([userId], (t, site) => contentFor(change, t, site, owner.handle));
  } catch (error) {
    logger.warn({ err: error, kind: change.kind }, 'a security notice could not be queued');
  }
}

function contentFor(change: SecurityChange, t: Translate, site: string, handle: string): MailContent {
  const advice = t('mail.securityAdvice');
  switch (change.kind) {
    case 'passkey-added':
    case 'provider-linked':
    case 'recovery-code-created':
      return {
        subject: t('mail.methodAdded.subject'),
        text: [t('mail.methodAdded.body')],
        path: 'settings/account',
      };
    case 'method-removed':
      return {
        subject: t('mail.methodRemoved.subject'),
        text: [t('mail.methodRemoved.body', { handle }), advice],
        path: 'settings/account',
      };
    case 'password-changed':
    case 'password-reset':
    case 'account-recovered':
      return {
        subject: t('mail.passwordChanged.subject', { site }),
        text: [
          ...(change.kind === 'account-recovered' ? [t('mail.passwordChanged.recovered')] : []),
          t('mail.passwordChanged.body', { handle }),
          t('mail.passwordChanged.advice'),
        ],
        path: 'forgot',
      };
    case 'handle-changed':
      return {
        subject: t('mail.handleChanged.subject'),
        text: [t('mail.handleChanged.body', { former: change.former, handle }), advice],
        path: 'settings/account',
      };
    case 'app-authorized':
      return {
        subject: t('mail.appAuthorized.subject'),
        text: [t('mail.appAuthorized.body', { app: change.app, handle }), advice],
        path: 'settings/account',
      };
  }
}
