import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import { isOperatorField, operatorField, type OperatorFlag } from '../../model/values/operator-flag.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostHistory } from '../../model/rows/post-row.ts';
import { isFederated, isPostDetails, isPublicOrUnlisted, type PostDetails, hasChannelOrTopics, needsGeneration9 } from './details.ts';
import { isPostHistory } from './history.ts';
import { eraseContent, postKey, removedImagesRule, votesKey, deleteIfErased } from './redaction.ts';
import { hasClips } from '../../model/values/image.ts';
import { keepDeletions } from './undo.ts';

export type PostCreated = {
  readonly type: 'PostCreated';
  readonly postId: PostId;
  readonly text: string;
  readonly inReplyTo?: { readonly postId: PostId; readonly authorId: UserId };
  /** Absent for a plain post. */
  readonly details?: PostDetails;
  readonly history?: PostHistory;
};

/** The fields that a new post and an edit have in common. */
export type PostContent = Pick<PostCreated, 'postId' | 'text' | 'details' | 'history'>;

export type PostDeleted = {
  readonly type: 'PostDeleted';
  readonly postId: PostId;
  /** Someone else removed the post. Treat it as deleted, but keep what `PostRestored` would need until `PostPurged`. */
  readonly restorable?: true;
} & OperatorFlag;

type PostCreatedFields =
  | [PostId, string, PostId?, UserId?]
  | [PostId, string, PostId | null, UserId | null, PostDetails]
  | [PostId, string, PostId | null, UserId | null, PostDetails | null, PostHistory];

export const postEvents = {
  PostCreated: defineEvent<PostCreated, PostCreatedFields>({
    version: 8,
    generation: 9,
    personal: ['text', 'details'],
    affects: ['cache', 'timelines'],
    ifUndone: 'harmless',
    redaction: {
      rules: [
        {
          fields: ['text', 'details'],
          until: postKey,
          repair: deleteIfErased,
          redact: ({ details, ...post }) => ({ ...post, ...eraseContent(details) }),
        },
        removedImagesRule(),
      ],
    },
    oldest({ details, history }) {
      if (needsGeneration9(details)) return { version: 8, generation: 9 };
      if (details?.editedAt !== undefined) return { version: 7, generation: 8 };
      if (details?.externalId !== undefined || (history && (details?.migratedId ?? details?.channel))) return { version: 6, generation: 7 };
      if (details?.migratedId !== undefined || hasChannelOrTopics(details)) return { version: 5, generation: 6 };
      if (history !== undefined || details?.data !== undefined) return { version: 4, generation: 5 };
      if (details?.quotePolicy || isFederated(details) || hasClips(details?.media)) return { version: 4, generation: 5 };
      if (details === undefined) return { version: 1, generation: 1 };
      const { media, quote, poll, to, answers } = details;
      return isPublicOrUnlisted(details) && !(media ?? quote ?? poll ?? to ?? answers)
        ? { version: 2, generation: 2 }
        : { version: 3, generation: 4 };
    },
    toFields({ postId, text, inReplyTo, details, history }) {
      if (history !== undefined) return [postId, text, inReplyTo?.postId ?? null, inReplyTo?.authorId ?? null, details ?? null, history];
      if (details !== undefined) return [postId, text, inReplyTo?.postId ?? null, inReplyTo?.authorId ?? null, details];
      return inReplyTo ? [postId, text, inReplyTo.postId, inReplyTo.authorId] : [postId, text];
    },
    fits([postId, text, ...rest]) {
      if (!isId(postId) || !isText(text)) return false;
      if (rest.length === 0) return true;
      const [parentId, parentAuthorId, details, history] = rest;
      if (rest.length === 2) return isId(parentId) && isId(parentAuthorId);
      if (isId(parentId) !== isId(parentAuthorId)) return false;
      if (rest.length === 3) return isPostDetails(details);
      return rest.length === 4 && (details === null || isPostDetails(details)) && isPostHistory(history);
    },
    fromFields([postId, text, parentId, parentAuthorId, details, history]) {
      const post: PostCreated = { type: 'PostCreated', postId, text };
      const reply = parentId && parentAuthorId ? { ...post, inReplyTo: { postId: parentId, authorId: parentAuthorId } } : post;
      const detailed = details ? { ...reply, details } : reply;
      return history ? { ...detailed, history } : detailed;
    },
    // Version 1 had no details, version 2 had fewer, version 3 had no history, data or quote policy, and version 4 had no `migratedId`,
    // channel or topics. Version 5 had no `externalId`, and its history was neither migrated nor in a channel.
    // Version 6 had no `editedAt` in its details, and version 7 no `resolvedNames` or changeable poll. The other fields are the same.
    upcasters: {
      1: (fields) => fields,
      2: (fields) => fields,
      3: (fields) => fields,
      4: (fields) => fields,
      5: (fields) => fields,
      6: (fields) => fields,
      7: (fields) => fields,
    },
  }),

  PostDeleted: defineEvent<PostDeleted, [PostId, true?, true?]>({
    version: 3,
    generation: 8,
    personal: [],
    affects: ['cache', 'timelines'],
    // The rule of its `PostRemoved` keeps a removal.
    ifUndone: (event) => (event['restorable'] ? 'harmless' : keepDeletions),
    ifLost: {
      recreate: [
        // The next query finds these posts too, but only a post's first deletion is appended.
        `select author_id as owner, post_id as "postId", true as "byOperator", true as restorable
          from live.post_removals where post_id in (select id from rebuilt.posts)`,
        removedRows('posts', 'author_id as owner, id as "postId"'),
        // The post itself is lost. Its deletion tells other servers, and lets an erasure reach its edits.
        addedRows('posts', 'author_id as owner, id as "postId"', 'id not in (select id from rebuilt.hidden_posts)'),
      ],
    },
    redaction: { ends: (event) => (event.restorable ? [] : [postKey(event), votesKey(event)]) },
    oldest({ byOperator, restorable }) {
      if (restorable) return { version: 3, generation: 8 };
      return byOperator ? { version: 2, generation: 3 } : { version: 1, generation: 1 };
    },
    toFields: (event) => (event.restorable ? [event.postId, true, true] : [event.postId, ...operatorField(event)]),
    fits: ([postId, ...rest]) => isId(postId) && isOperatorField(rest.slice(0, 1)) && isOperatorField(rest.slice(1)),
    fromFields: ([postId, byOperator, restorable]) => ({
      type: 'PostDeleted',
      postId,
      ...(byOperator && { byOperator }),
      ...(restorable && { restorable }),
    }),
    // Version 1 had no `byOperator`, and version 2 no `restorable`.
    upcasters: { 1: (fields) => fields, 2: (fields) => fields },
  }),
};
