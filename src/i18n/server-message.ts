import { accountErrorTexts } from './catalogue/server/account-errors.ts';
import { announcementErrorTexts } from './catalogue/server/announcement-errors.ts';
import { clipErrorTexts } from './catalogue/server/clip-errors.ts';
import { directMessageErrorTexts } from './catalogue/server/direct-message-errors.ts';
import { groupErrorTexts } from './catalogue/server/group-errors.ts';
import { generalErrorTexts } from './catalogue/server/general-errors.ts';
import { importErrorTexts } from './catalogue/server/import-errors.ts';
import { loginErrorTexts } from './catalogue/server/login-errors.ts';
import { mediaErrorTexts } from './catalogue/server/media-errors.ts';
import { moderationErrorTexts } from './catalogue/server/moderation-errors.ts';
import { nodeEventTexts } from './catalogue/server/node-events.ts';
import { postErrorTexts } from './catalogue/server/post-errors.ts';
import { rateLimitErrorTexts } from './catalogue/server/rate-limit-errors.ts';
import { relationshipErrorTexts } from './catalogue/server/relationship-errors.ts';
import { setupErrorTexts } from './catalogue/server/setup-errors.ts';
import type { ValuesOf } from './text.ts';
import { scheduledPostErrorTexts } from './catalogue/server/scheduled-post-errors.ts';
import { moveErrorTexts } from './catalogue/server/move-errors.ts';
import { federationErrorTexts } from './catalogue/server/federation-errors.ts';
import { channelErrorTexts } from './catalogue/server/channel-errors.ts';
import { channelArrivalErrorTexts } from './catalogue/server/channel-arrival-errors.ts';
import { handleErrorTexts } from './catalogue/server/handle-errors.ts';

/** The messages that the APIs send in English and that clients translate. Their ids and parameter names are public, so never change them. */
export const serverTexts = {
  ...accountErrorTexts,
  ...announcementErrorTexts,
  ...clipErrorTexts,
  ...directMessageErrorTexts,
  ...groupErrorTexts,
  ...handleErrorTexts,
  ...generalErrorTexts,
  ...importErrorTexts,
  ...loginErrorTexts,
  ...mediaErrorTexts,
  ...moderationErrorTexts,
  ...nodeEventTexts,
  ...postErrorTexts,
  ...moveErrorTexts,
  ...channelErrorTexts,
  ...channelArrivalErrorTexts,
  ...federationErrorTexts,
  ...scheduledPostErrorTexts,
  ...rateLimitErrorTexts,
  ...relationshipErrorTexts,
  ...setupErrorTexts,
};

export type ServerMessageId = keyof typeof serverTexts;

/** An English message as the APIs send it. Messages that only concern developers have no id and are not translated. */
export interface ServerMessage {
  readonly message: string;
  readonly messageId?: string | null | undefined;
  readonly messageParameters?: readonly { readonly name: string; readonly value: string }[] | undefined;
}

/** Creates a message that clients can translate. */
export function serverMessage<Id extends ServerMessageId>(
  messageId: Id,
  ...[values]: ValuesOf<(typeof serverTexts)[Id]['en']>
): ServerMessage {
  const parameters: Readonly<Record<string, string | number>> = values ?? {};
  return {
    message: serverTexts[messageId].en.replaceAll(/\{(\w+)\}/g, (_, name: string) => String(parameters[name])),
    messageId,
    messageParameters: Object.entries(parameters).map(([name, value]) => ({ name, value: String(value) })),
  };
}

export function toServerMessage(message: string | ServerMessage): ServerMessage {
  return typeof message === 'string' ? { message } : message;
}
