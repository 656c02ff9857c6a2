import { sendCommand } from '../../../../gateway/send-command.ts';
import { saveReportedTotals } from '../../../content/polls/reported-totals.ts';
import type { Context } from '../../../model/context.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { RemotePoll } from '../../protocol/vocabulary/poll.ts';

/** Applies what can change about a remote poll without an edit: its totals, and an early end. */
export async function updateRemotePoll(context: Context, postId: PostId, question: RemotePoll, isEdited: boolean): Promise<void> {
  const { database, clock } = context.services;
  await saveReportedTotals(database, postId, question, clock.now(), isEdited);
  if (question.isClosed) await sendCommand(context, { type: 'EndPoll', postId }, null);
}
