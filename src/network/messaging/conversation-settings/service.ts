import type { Context } from '../../model/context.ts';
import { recordKeyNow } from '../../model/unrecorded-rows/record-keys.ts';
import { parseUpTo, recordSetting, updateMarkers, type MarkerInput, type MarkerResult } from '../direct-messages/service/markers.ts';
import { unrecordedConversations } from './unrecorded-rows.ts';
import { findArchiveMarker, findMessageToArchive, findMuteState } from './queries.ts';

export interface MuteConversationInput {
  readonly id: string;
  readonly muted: boolean;
}

export function archiveConversation(context: Context, input: MarkerInput): Promise<MarkerResult> {
  const { services } = context;
  return updateMarkers(context, input.id, async (viewerId, { id: conversationId }) => {
    const upTo = parseUpTo(context, input.upTo);
    await recordKeyNow(services, unrecordedConversations, viewerId);
    const messageId = await findMessageToArchive(services.database, viewerId, conversationId, upTo);
    return messageId && recordSetting(context, { type: 'ArchiveConversation', conversationId, messageId });
  });
}

export function muteConversation(context: Context, { id, muted }: MuteConversationInput): Promise<MarkerResult> {
  const { services } = context;
  return updateMarkers(context, id, async (viewerId, found) => {
    await recordKeyNow(services, unrecordedConversations, viewerId);
    const before = await findMuteState(services.database, viewerId, found.id, found.place);
    if (before.muted === muted) return undefined;
    return recordSetting(context, { type: 'MuteConversation', conversationId: found.id, muted, unarchive: before.outdatedMarker });
  });
}

export function unarchiveConversation(context: Context, { id }: { readonly id: string }): Promise<MarkerResult> {
  const { services } = context;
  return updateMarkers(context, id, async (viewerId, { id: conversationId }) => {
    await recordKeyNow(services, unrecordedConversations, viewerId);
    const messageId = await findArchiveMarker(services.database, viewerId, conversationId);
    return messageId && recordSetting(context, { type: 'UnarchiveConversation', conversationId, messageId });
  });
}
