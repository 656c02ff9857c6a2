import DataLoader from 'dataloader';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import { normalizeNewlines } from '../../../text/newlines.ts';
import { hasMoreGraphemes } from '../../../text/visible-text.ts';
import type { Context } from '../../model/context.ts';
import { fail, toResult, type Result } from '../../model/result.ts';
import { checkStorable } from '../../model/values/storable.ts';
import type { OtherUserInput } from '../relationships/service.ts';
import { findActiveOrSuspended } from '../relationships/suspended.ts';
import { findPrivateNotes } from './queries.ts';

interface PrivateNoteInput extends OtherUserInput {
  readonly text: string;
}

type PrivateNoteResult = Result<{ readonly otherId: UserId; readonly text: string }>;

/** Saves the viewer's note about another user, who may be blocked or suspended. A blank text clears the note. */
export async function setPrivateNote(context: Context, input: PrivateNoteInput): Promise<PrivateNoteResult> {
  viewerOf(context);
  checkStorable(input.text, 'text');
  const text = normalizeNewlines(input.text).trim();
  if (isTooLong(text)) return fail('private-note-too-long', 'text');
  const otherId = await findActiveOrSuspended(input.handle, context);
  if (otherId === undefined) return fail('user-not-found', 'handle');
  const reply = await sendCommand(context, { type: 'SetPrivateNote', otherId, text }, input.commandId);
  return toResult(reply, 'handle', { otherId, text });
}

/** The author is always the viewer, so no caller can request someone else's note. */
export function getPrivateNote({ viewerId, loaders, services }: Context, otherId: UserId): MaybePromise<string | null> {
  if (viewerId === null) return null;
  const read = (otherIds: readonly UserId[]) => findPrivateNotes(services.database, viewerId, otherIds);
  return loaders.once('private notes', () => new DataLoader(read)).load(otherId);
}

function isTooLong(text: string): boolean {
  return Buffer.byteLength(text) > limits.privateNoteBytesMax || hasMoreGraphemes(text, limits.privateNoteGraphemesMax);
}
