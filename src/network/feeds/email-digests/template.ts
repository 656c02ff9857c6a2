import { limits } from '../../../config/limits.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { MailContent, MailTemplate } from '../../instance/mail/compose.ts';
import type { MissedItem } from './missed.ts';
import { sanitizeLine } from '../../../text/control-characters.ts';

interface DigestContent {
  /** Several accounts can share an email address. */
  readonly handle: string;
  readonly posts: readonly MissedItem[];
  readonly conversations: readonly MissedItem[];
  readonly channelPosts: readonly MissedItem[];
  readonly channelNotifications: readonly MissedItem[];
  readonly unsubscribePath: string;
}

export function digestMail({
  handle,
  posts,
  conversations,
  channelPosts,
  channelNotifications,
  unsubscribePath,
}: DigestContent): MailTemplate {
  return (t, site) => ({
    subject: t('digest.subject', { site }),
    text: [
      ...renderItems(conversations, t('digest.openConversation'), 'messages', t),
      ...renderItems(posts, t('digest.openPost'), 'notifications', t),
      ...renderItems(channelNotifications, t('channelNotices.open'), 'notifications', t),
      ...renderItems(channelPosts, t('digest.openPost'), 'channels', t),
      t('digest.footer', { handle }),
    ],
    path: unsubscribePath,
    label: t('unsubscribe.button'),
    unsubscribePath,
  });
}

function renderItems(items: readonly MissedItem[], label: string, morePath: string, t: Translate): MailContent['text'] {
  const listed = items
    .slice(0, limits.digestItemsMax)
    .flatMap(({ title, body, warning, path }) => [
      warning ? `${sanitizeLine(title)}\n${t('digest.warning', { warning: sanitizeLine(warning) })}` : sanitizeLine(title),
      ...(body ? [{ quote: body }] : []),
      { path, label },
    ]);
  return items.length > limits.digestItemsMax ? [...listed, t('digest.more'), { path: morePath }] : listed;
}
