import type { Context } from '../../model/context.ts';

/**
 * Ends a session, and records that in the log, so that a restore of older rows does not revive it. The row goes first, because logging
 * out must also work while the log is unavailable, and during a rolling upgrade.
 */
export async function revokeSession({ services }: Context, sessionId: string): Promise<void> {
  const userId = await services.sessions.end(sessionId);
  if (userId === undefined) return;
  const outcome = await services.commands.send(userId, { type: 'EndSession', sessionId }).then(({ reply }) => reply.outcome, String);
  // A rejection means that the account is suspended or deleted, which has ended all its sessions.
  if (outcome !== 'accepted' && outcome !== 'rejected') services.logger.warn({ outcome }, 'the end of a session is not in the event log');
}
