import { sendCommand } from '../../../gateway/send-command.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { Interaction } from './policy.ts';
import { findApprovalUri, loadForbidden, type Interacted } from './queries.ts';

const none: readonly Interaction[] = [];

/** What the author of a remote post does not let the viewer do with it. Other posts need no query. */
export function listForbiddenInteractions(context: Context, { id, remote }: PostRow): MaybePromise<readonly Interaction[]> {
  return remote && context.viewerId !== null ? loadForbidden(id, context).then(({ forbidden }) => forbidden) : none;
}

/** The viewer is the remote user whose post was replied to or reposted. Only the first approval counts. */
export async function approveInteraction(context: Context, interacted: Interacted, uri: string): Promise<void> {
  if ((await findApprovalUri(context.services.database, interacted)) === undefined)
    await sendCommand(context, { type: 'ApproveInteraction', ...interacted, uri }, null);
}
