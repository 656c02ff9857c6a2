import type { Context } from '../../model/context.ts';
import type { Failure, Result } from '../../model/result.ts';
import { recordSetting, updateMarkers, type MarkerResult } from '../direct-messages/service/markers.ts';
import { leaveGroup } from '../groups/service.ts';
import { archiveConversation, muteConversation, unarchiveConversation } from './service.ts';

// Each step is idempotent, and the conversation stays a request until the last one, so a retry completes an interrupted call.

interface RequestInput {
  readonly id: string;
}

export function acceptMessageRequest(context: Context, { id }: RequestInput): Promise<MarkerResult> {
  return updateMarkers(context, id, async (_, { id: conversationId, isRequest }) => {
    if (!isRequest) return undefined;
    return (
      failureOf(await muteConversation(context, { id, muted: false })) ??
      failureOf(await unarchiveConversation(context, { id })) ??
      recordSetting(context, { type: 'AcceptConversation', conversationId })
    );
  });
}

export function declineMessageRequest(context: Context, { id }: RequestInput): Promise<MarkerResult> {
  return updateMarkers(context, id, async (_, { isRequest, group }) => {
    if (!isRequest) return undefined;
    if (group) return failureOf(await (group.hasLeft ? archiveConversation : leaveGroup)(context, { id }));
    return failureOf(await muteConversation(context, { id, muted: true })) ?? failureOf(await archiveConversation(context, { id }));
  });
}

const failureOf = (result: Result): Failure | undefined => (result.ok ? undefined : result);
