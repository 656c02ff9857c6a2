import { randomUUID } from 'node:crypto';
import { mentioning, type Json, type ScriptedPeer } from './scripted-peer.ts';

// Behaviors of Misskey for the scripted peer. Each names the file of Misskey's source against which it was checked.

export type MisskeyUser = ReturnType<typeof misskeyUser>;

/** A user who builds activities as Misskey does (`ApRendererService.ts`). */
export function misskeyUser(peer: ScriptedPeer, name: string, properties?: Json) {
  const user = peer.user(name, properties);
  const dated = (type: string, object: unknown, more?: Json) =>
    user.activity(type, object, { published: new Date().toISOString(), ...more });
  /** Without a pending request, the id is made of the two users. */
  const pair = (actor: string, object: string): Json => ({
    id: `${peer.origin}/follows/${actor.split('/').at(-1)}/${object.split('/').at(-1)}`,
    type: 'Follow',
    actor,
    object,
  });
  const requestIds = new Map<string, string>();

  return {
    ...user,
    update: (changes: Json): Json => dated('Update', { ...Object.assign(user.document, changes) }),

    /** It has no date, and is served while it is pending (`ActivityPubServerService.ts`). */
    follow(followee: string): Json {
      const id = `${peer.origin}/follows/${randomUUID().slice(0, 8)}`;
      const follow = user.activity('Follow', followee, { id });
      requestIds.set(followee, id);
      peer.documents.set(id, follow);
      return follow;
    },
    unfollow(followee: string): Json {
      peer.documents.delete(requestIds.get(followee)!);
      const follow = pair(user.uri, followee);
      return dated('Undo', follow, { id: `${follow['id']}/undo` });
    },
    /** It is sent whenever a follow ends, even if the follower has ended it (`UserFollowingService.ts`). */
    reject: (follower: string): Json => user.activity('Reject', pair(follower, user.uri)),

    /** `UserSuspendService.ts` */
    suspend(): Json {
      peer.documents.delete(user.uri);
      return dated('Delete', user.uri);
    },
    unsuspend(): Json {
      peer.documents.set(user.uri, user.document);
      return dated('Undo', dated('Delete', user.uri, { id: undefined }));
    },

    /** Recipients on the sender's own server are mentioned, but not addressed. */
    message(text: string, recipients: readonly string[], inReplyTo?: string): Json {
      const to = recipients.filter((uri) => !uri.startsWith(`${peer.origin}/`));
      return user.activity('Create', user.note(text, { ...mentioning(...recipients), to, cc: [], inReplyTo }));
    },
    /** Its object is only the account, and the website puts the links into the comment (`get-note-menu.ts`). */
    report: (account: string, postUrl: string, comment: string): Json =>
      user.activity('Flag', account, { content: `Note: ${postUrl}\nLocal Note: ${peer.origin}/notes/copy\n-----\n${comment}` }),
  };
}

/**
 * The direct messages that a user can read. A message whose parent is missing is dropped (`ApNoteService.ts`), and the author of its parent can
 * read it (`NoteCreateService.ts`).
 */
export function readableMessages(peer: ScriptedPeer, { uri }: MisskeyUser): Json[] {
  const kept = new Map<string, Json>();
  const parentOf = ({ inReplyTo }: Json) => kept.get(inReplyTo) ?? (peer.documents.get(inReplyTo) as Json | undefined);
  for (const { type, object } of peer.received)
    if (type === 'Create' && (!object.inReplyTo || parentOf(object))) kept.set(object.id, object);
  return [...kept.values()].filter((note) => note['to'].includes(uri) || parentOf(note)?.['attributedTo'] === uri);
}
