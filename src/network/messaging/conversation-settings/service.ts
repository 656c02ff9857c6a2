import type { Command } from '../../../actors/decider.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import { fail } from '../../model/result.ts';
import type { Failure } from '../../model/result.ts';
import { writeSetting } from '../../model/row-migration/write-setting.ts';
import { parseUpTo, updateMarkers } from '../direct-messages/service/markers.ts';
import type { MarkerInput, MarkerResult } from '../direct-messages/service/markers.ts';
import { archiveInRow, conversationsMigration, muteInRow } from './legacy-rows.ts';
import { findMessageToArchive, findMuteState } from './queries.ts';

export interface MuteConversationInput {
  readonly id: string;
  readonly muted: boolean;
}

export function archiveConversation(context: Context, input: MarkerInput): Promise<MarkerResult> {
  const { services } = context;
  return updateMarkers(context, input.id, (viewerId, { id: conversationId }) => {
    const upTo = parseUpTo(context, input.upTo);
    return writeSetting(services, conversationsMigration, viewerId, {
      asRow: (db) => archiveInRow(db, viewerId, conversationId, upTo),
      async asEvent() {
        const messageId = await findMessageToArchive(services.database, viewerId, conversationId, upTo);
        return messageId && record(context, { type: 'ArchiveConversation', conversationId, messageId });
      },
    });
  });
}

export function muteConversation(context: Context, { id, muted }: MuteConversationInput): Promise<MarkerResult> {
  const { services } = context;
  return updateMarkers(context, id, (viewerId, found) =>
    writeSetting(services, conversationsMigration, viewerId, {
      asRow: (db) => muteInRow(db, viewerId, found, muted),
      async asEvent() {
        const before = await findMuteState(services.database, viewerId, found.id, found.place);
        if (before.muted === muted) return undefined;
        return record(context, { type: 'MuteConversation', conversationId: found.id, muted, unarchive: before.outdatedMarker });
      },
    }),
  );
}

/** Waits for the read model, because the payload has no position for clients to wait for. */
async function record(context: Context, command: Command): Promise<Failure | void> {
  const reply = await sendCommand(context, command, null);
  return reply.accepted ? waitForAtLeast(context, ['network'], reply.position) : fail(reply.rejection);
}
