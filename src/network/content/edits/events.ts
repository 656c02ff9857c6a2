import { defineEvent, isId, isText, type EventType } from '../../../events/event-types.ts';
import { userIdOf, type UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { isFederated, isPostDetails, mentionedHandles, type PostDetails, hasChannelOrTopics } from '../posts/details.ts';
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
    'contentWarning' | 'sensitive' | 'language' | 'media' | 'visibility' | 'poll' | 'data' | 'mentions' | 'remote' | 'channel' | 'topics'
  >;
  /** The handles that the previous version mentioned. These users are not notified again. */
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
    version: 5,
    generation: 8,
    // Version 1 could not change a poll, and had no history or data. Version 2 had no channel or topics, and version 3 no corrections.
    // In version 4, a correction had no `editedAt`.
    oldest({ details, history, isCorrection }) {
      if (isCorrection) return history?.editedAt === undefined ? { version: 4, generation: 7 } : { version: 5, generation: 8 };
      if (hasChannelOrTopics(details)) return { version: 3, generation: 6 };
      return (details?.poll ?? details?.data ?? history) || isFederated(details) || hasClips(details?.media)
        ? { version: 2, generation: 5 }
        : { version: 1, generation: 4 };
    },
    upcasters: { 1: (fields) => fields, 2: (fields) => fields, 3: (fields) => fields, 4: (fields) => fields },
    personal: ['text', 'details', 'formerHandles'],
    affects: ['cache', 'timelines'],
    ifUndone: keepEdits,
    ifLost: {
      recreate: [
        `select a.author_id as owner, id as "postId", a.edit_count as number, a.text,
            array(select handle from rebuilt.mentions where post_id = id) as "formerHandles",
            (select jsonb_object_agg(key, value) from jsonb_each(jsonb_build_object(
              'contentWarning', a.content_warning, 'sensitive', nullif(a.sensitive, false), 'language', a.language, 'media', a.media::jsonb,
              'data', a.data, 'mentions', a.listed_mentions::jsonb, 'remote', a.remote::jsonb, 'topics', string_to_array(a.topics, ' '),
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
  return { ...row, formerHandles: [...new Set([...(edit.formerHandles ?? []), ...mentionedHandles(edit)])] };
}

type Texts = Pick<PostEdited, 'text' | 'details' | 'formerHandles' | 'history'>;

/** The handles that the edit adds or removes. */
export function changedHandles({ text, details, formerHandles = [] }: Texts): string[] {
  const handles = mentionedHandles({ text, details });
  return [...handles.filter((each) => !formerHandles.includes(each)), ...formerHandles.filter((each) => !handles.includes(each))];
}

export function newlyMentioned({ text, details, formerHandles = [], history }: Texts, namespace: string): UserId[] {
  if (history) return [];
  return mentionedHandles({ text, details }).flatMap((handle) =>
    formerHandles.includes(handle) ? [] : userIdOf(handle as Handle, namespace),
  );
}

/** Applies an edit to a row in memory, with the same result as the projection. */
export function rowAfterEdit(before: PostRow, { text, details, number, history, isCorrection }: PostEdited, time: number): PostRow {
  const { media: _media, data: _data, linkPreview: _preview, mentions: _mentions, topics: _topics, ...row } = before;
  const { contentWarning = null, sensitive = false, language = null, media, poll, data, mentions, remote, topics } = details ?? {};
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
