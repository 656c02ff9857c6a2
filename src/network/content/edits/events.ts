import { defineEvent, isId, isText, type EventType } from '../../../events/event-types.ts';
import { userIdOf, type UserId } from '../../../events/ids.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import { isFederated, isPostDetails, mentionedKeys, type PostDetails, hasChannelOrTopics, needsGeneration9 } from '../posts/details.ts';
import { editedElsewhereAt, isPostHistory } from '../posts/history.ts';
import type { PostHistory, PostRow } from '../../model/rows/post-row.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { eraseContent, postImagesKey, postKey, removedImagesRule, deleteIfErased } from '../posts/redaction.ts';
import { hasClips } from '../../model/values/image.ts';
import { hasCustomAudience, visibilitySql } from '../../model/values/audience.ts';
import type { Row } from '../../model/declarations/loss-rule.ts';
import { keepEdits } from '../posts/undo.ts';

/** Contains the complete new content, not a diff. */
export type PostEdited = {
  readonly type: 'PostEdited';
  readonly postId: PostId;
  /** 1 for the first edit of a post. */
  readonly number: number;
  readonly text: string;
  /** An edit cannot change `visibility` and `channel`, which are repeated to save consumers a lookup. `poll` is present only if this edit changes it. */
  readonly details?: Pick<
    PostDetails,
    | 'contentWarning'
    | 'sensitive'
    | 'language'
    | 'media'
    | 'visibility'
    | 'poll'
    | 'data'
    | 'mentions'
    | 'resolvedNames'
    | 'remote'
    | 'channel'
    | 'topics'
  >;
  /** The keys that the previous version mentioned. These users are not notified again. */
  readonly formerHandles?: readonly string[];
  /** The edit was imported from a personal archive, and notifies nobody. */
  readonly history?: Pick<PostHistory, 'editedAt'>;
  /** A migration replaced the content. Earlier versions are not shown. `history` is set too, and only its time marks the post as edited. */
  readonly isCorrection?: true;
};

export const editEvents = {
  PostEdited: defineEvent<
    PostEdited,
    [
      PostId,
      number,
      string,
      Omit<PostDetails, 'migratedId' | 'externalId' | 'editedAt'> | null,
      readonly string[] | null,
      PostHistory?,
      true?,
    ]
  >({
    version: 6,
    generation: 9,
    // Version 1 could not change a poll, and had no history or data. Version 2 had no channel or topics, and version 3 no corrections.
    // In version 4, a correction had no `editedAt`. Version 5 had no `resolvedNames` or changeable poll.
    oldest({ details, history, isCorrection }) {
      if (needsGeneration9(details)) return { version: 6, generation: 9 };
      if (isCorrection) return history?.editedAt === undefined ? { version: 4, generation: 7 } : { version: 5, generation: 8 };
      if (hasChannelOrTopics(details)) return { version: 3, generation: 6 };
      return (details?.poll ?? details?.data ?? history) || isFederated(details) || hasClips(details?.media)
        ? { version: 2, generation: 5 }
        : { version: 1, generation: 4 };
    },
    upcasters: { 1: (fields) => fields, 2: (fields) => fields, 3: (fields) => fields, 4: (fields) => fields, 5: (fields) => fields },
    personal: ['text', 'details', 'formerHandles'],
    affects: ['cache', 'timelines'],
    ifUndone: keepEdits,
    ifLost: {
      recreate: [
        `select a.author_id as owner, id as "postId", a.edit_count as number, a.text,
            array(select user_key from rebuilt.mentions where post_id = id) as "formerHandles",
            (select jsonb_object_agg(key, value) from jsonb_each(jsonb_build_object(
              'contentWarning', a.content_warning, 'sensitive', nullif(a.sensitive, false), 'language', a.language, 'media', a.media::jsonb,
              'data', a.data, 'mentions', a.listed_mentions::jsonb, 'resolvedNames', a.resolved_names::jsonb,
              'remote', a.remote::jsonb, 'topics', string_to_array(a.topics, ' '),
              'visibility', ${visibilitySql('b')},
              'channel', case when ${hasCustomAudience('b')} then jsonb_strip_nulls(jsonb_build_object('id', b.channel_id, 'open', nullif(b.in_open_channel, false))) end,
              'poll', nullif(a.poll, b.poll)::jsonb)) where value <> 'null') as details
          from live.posts a join rebuilt.posts b using (id) where a.edit_count > coalesce(b.edit_count, 0) or a.poll <> b.poll`,
      ],
      complete: withoutNewMentions,
    },
    redaction: {
      ends: postImagesKey,
      rules: [
        {
          fields: ['text', 'details', 'formerHandles'],
          until: postKey,
          repair: deleteIfErased,
          redact: ({ details, formerHandles: _handles, ...edit }) => ({ ...edit, ...eraseContent(details) }),
        },
        removedImagesRule(),
      ],
    },
    toFields({ postId, number, text, details = null, formerHandles = null, history, isCorrection }) {
      const content = [postId, number, text, details, formerHandles] as const;
      if (history === undefined) return [...content];
      return isCorrection ? [...content, history, isCorrection] : [...content, history];
    },
    fits: ([postId, number, text, details, handles, history = {}, isCorrection = true, ...rest]) =>
      isId(postId) &&
      Number.isInteger(number) &&
      isText(text) &&
      (details === null || isPostDetails(details)) &&
      (handles === null || (Array.isArray(handles) && handles.every(isText))) &&
      isPostHistory(history) &&
      isCorrection === true &&
      rest.length === 0,
    fromFields: ([postId, number, text, details, formerHandles, history, isCorrection]) => ({
      type: 'PostEdited',
      postId,
      number,
      text,
      ...(details && { details }),
      ...(formerHandles && { formerHandles }),
      ...(history && { history }),
      ...(isCorrection && { isCorrection }),
    }),
  }),
};

/** A mention can give access to a post. A recreated edit must therefore end those that it drops, and add none. */
function withoutNewMentions(row: Row): Row {
  const edit = row as unknown as Texts;
  return { ...row, formerHandles: [...new Set([...(edit.formerHandles ?? []), ...mentionedKeys(edit)])] };
}

type Texts = Pick<PostEdited, 'text' | 'details' | 'formerHandles' | 'history'>;

/** The mentions that the edit adds or removes. */
export function changedKeys({ text, details, formerHandles = [] }: Texts): AccountKey[] {
  const [keys, former] = [mentionedKeys({ text, details }), formerHandles as readonly AccountKey[]];
  return [...keys.filter((each) => !former.includes(each)), ...former.filter((each) => !keys.includes(each))];
}

export function newlyMentioned({ text, details, formerHandles = [], history }: Texts, namespace: string): UserId[] {
  if (history) return [];
  return mentionedKeys({ text, details }).flatMap((key) => (formerHandles.includes(key) ? [] : userIdOf(key, namespace)));
}

/** Applies an edit to a row in memory, with the same result as the projection. */
export function rowAfterEdit(before: PostRow, { text, details, number, history, isCorrection }: PostEdited, time: number): PostRow {
  const { media: _media, data: _data, linkPreview: _preview, mentions: _mentions, resolvedNames: _names, topics: _topics, ...row } = before;
  const {
    contentWarning = null,
    sensitive = false,
    language = null,
    media,
    poll,
    data,
    mentions,
    resolvedNames,
    remote,
    topics,
  } = details ?? {};
  return {
    ...row,
    text,
    contentWarning,
    sensitive,
    language,
    ...(media && { media }),
    ...(poll && { poll }),
    ...(data && { data }),
    ...(mentions && { mentions }),
    ...(resolvedNames && { resolvedNames }),
    ...(remote && { remote }),
    ...(topics && { topics }),
    edited: { at: editedElsewhereAt({ details, history }, time) ?? (isCorrection ? null : time), count: number },
  };
}

/** The events after which clients need to reload a post. */
export const postChangeEventTypes: readonly EventType[] = [
  'PostEdited',
  'PostNarrowed',
  'QuoteRevoked',
  'QuoteHeld',
  'QuoteApproved',
  'InteractionPolicyChanged',
  'QuotePolicyChanged',
  'PollEnded',
  'LinkPreviewAttached',
  'LinkPreviewRemoved',
];
