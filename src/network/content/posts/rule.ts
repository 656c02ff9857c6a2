import { viewerOf, type CommandResult } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { Result } from '../../model/result.ts';
import type { EditPost } from '../edits/commands.ts';
import { type CreatePost, detailsWithAudience } from './commands.ts';
import type { PostDetails } from './details.ts';
import type { Command } from '../../../actors/decider.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { postLength } from '../post-length/setting.ts';
import { limits } from '../../../config/limits.ts';
import { postBytesFor } from './text-rules.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

/** A post as it would be published. For an edit, this includes the fields that stay unchanged. */
export interface PostDraft {
  /** Null for a new post. */
  readonly id: PostId | null;
  readonly inReplyTo: PostId | null;
  readonly quotedId: PostId | null;
  readonly text: string;
  readonly details: Pick<PostDetails, 'contentWarning' | 'data' | 'media' | 'poll' | 'visibility' | 'channel' | 'topics'>;
}

export function draftOfNewPost(post: Pick<CreatePost, 'inReplyTo' | 'text' | 'details' | 'closed' | 'channel'>): PostDraft {
  const { inReplyTo, text, details } = post;
  return {
    id: null,
    inReplyTo: inReplyTo?.postId ?? null,
    quotedId: details?.quote?.postId ?? null,
    text,
    details: detailsWithAudience(post) ?? {},
  };
}

export function draftOfEdit({ id, inReplyTo, quotedId, poll }: PostRow, { text, details }: Pick<EditPost, 'text' | 'details'>): PostDraft {
  return { id, inReplyTo, quotedId: quotedId ?? null, text, details: { ...(poll && { poll }), ...details } };
}

/**
 * Returns the `closed` field for a post that leaves its visibility to the author's account. The actor normally decides that, but a rule must
 * know it in advance. Only the narrower answer is fixed, so a stale read model never publishes more than the author or the rule expects.
 */
export async function findDefaultAudience(context: Context): Promise<true | undefined> {
  if (!context.services.inspectsPosts) return undefined;
  return (await context.loaders.shownRelation(viewerOf(context), 'locked')) || undefined;
}

/** Returns a message for the author to reject the post, or undefined to accept it. If it throws, the request fails with that error. */
export type PostRule = (context: Context, draft: PostDraft) => Promise<string | undefined>;

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly postRule?: PostRule | undefined;
    /** Whether the product has a rule of its own. Otherwise, `postRule` never reads the draft. */
    readonly inspectsPosts?: boolean;
  }
}

/**
 * Sends a new or scheduled post, or an edit, subject to the site's post length and the product's rule. Every API writes posts through this function. A member's import applies the rule itself.
 *
 * The retry of an accepted post must succeed even if the rule has changed or is failing, and only the actor can recognize a retry. So a
 * refused command is still sent, with a flag that keeps the actor from recording it.
 *
 * @param draft Undefined if the command cannot publish anything.
 */
export async function sendPostCommand(
  context: Context,
  command: Command & (Omit<CreatePost, 'type'> | EditPost),
  draft: PostDraft | undefined,
  commandId: string | null | undefined,
): Promise<Result<{ readonly outcome: CommandResult }>> {
  const { postRule } = context.services;
  const refusal = postRule && draft && (await findRefusal(postRule, context, draft));
  const lengthMax = context.services.settings.current(postLength);
  const limited = lengthMax === limits.postGraphemesMax ? command : { ...command, lengthMax };
  const outcome = await sendCommand(context, refusal ? { ...limited, refused: true } : limited, commandId);
  if (!outcome.accepted && outcome.rejection === 'post-too-long' && !command.details?.remote) {
    const message = lengthMessage('error.postTooLong', { max: lengthMax, bytes: postBytesFor(lengthMax) }, command.text);
    return { ok: false, commandId: outcome.commandId, error: { code: 'post-too-long', message, field: ['text'] } };
  }
  if (!refusal || outcome.accepted || outcome.rejection !== 'post-rejected') return { ok: true, outcome };
  if ('error' in refusal) throw refusal.error;
  return { ok: false, commandId: outcome.commandId, error: { code: 'post-rejected', message: refusal, field: null } };
}

type Refusal = { readonly message: string } | { readonly error: unknown };

async function findRefusal(rule: PostRule, context: Context, draft: PostDraft): Promise<Refusal | undefined> {
  try {
    const message = await rule(context, draft);
    return message === undefined ? undefined : { message };
  } catch (error) {
    return { error };
  }
}
