import { isLongerThan } from '../../../text/text-length.ts';
import { serverMessage, type ServerMessage } from '../../../i18n/server-message.ts';

/** The messages about a text that is limited in both characters and bytes. They all carry the parameters `max` and `bytes`. */
export const lengthMessageIds = [
  'error.altTextTooLong',
  'error.bioTooLong',
  'error.channelDescriptionTooLong',
  'error.contentWarningInvalid',
  'error.fieldTooLarge',
  'error.groupNameInvalid',
  'error.messageTooLong',
  'error.nameTooLong',
  'error.postTooLong',
  'error.profileFieldTooLong',
  'error.reportReasonInvalid',
] as const;

interface LengthLimits {
  readonly max: number;
  readonly bytes: number;
  readonly field?: string;
}

/** Describes the limit that `text` exceeds. People count characters, so bytes are named only when they are the cause. */
export function lengthMessage(id: (typeof lengthMessageIds)[number], limits: LengthLimits, text = ''): ServerMessage {
  const isTooLarge = Buffer.byteLength(text) > limits.bytes && !isLongerThan(text.slice(0, limits.bytes), limits.max);
  return serverMessage(isTooLarge ? 'error.tooManyBytes' : id, limits as Required<LengthLimits>);
}
