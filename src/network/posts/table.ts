import { table } from '../../projections/tables/table.ts';
import { faces } from '../accounts/events.ts';
import { isOpen, isPublic } from './events.ts';

/** What people have written and not deleted. */
export const posts = table({
  name: 'posts',
  columns: {
    id: 'uuid not null',
    author_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    created_at: 'bigint not null',
    // Also of a post that is gone.
    in_reply_to: 'uuid',
    parent_author_id: 'uuid',
    text: 'text not null',
    content_warning: 'text',
    sensitive: 'boolean not null',
    language: 'text',
    unlisted: 'boolean not null',
    // As JSON.
    media: 'text',
    reply_count: 'count',
    repost_count: 'count',
    like_count: 'count',
  },
  key: ['id'],
  uniqueIndexes: { posts_by_place: '(place)' },
  indexes: { posts_by_author: '(author_id, place)' },
  addedBy: {
    PostCreated: ({ postId, text, inReplyTo, details }, { user, time }) =>
      !isOpen(details)
        ? []
        : {
            id: postId,
            author_id: user,
            created_at: time,
            in_reply_to: inReplyTo?.postId ?? null,
            parent_author_id: inReplyTo?.authorId ?? null,
            text,
            content_warning: details?.contentWarning ?? null,
            sensitive: details?.sensitive ?? false,
            language: details?.language ?? null,
            unlisted: !isPublic(details),
            media: details?.media ? JSON.stringify(details.media) : null,
          },
  },
  removedBy: {
    PostDeleted: ({ postId }, { user }) => ({ id: postId, author_id: user }),
  },
  countedIn: { 'users.post_count': 'author_id' },
  appendedByReplay: true,
});

/** Which post or profile shows a picture, or once did. It decides who gets the files, and when they go. */
export const pictureUses = table({
  name: 'picture_uses',
  columns: {
    id: 'text collate "C" not null',
    place: 'bigint not null',
    ended: 'bigint',
    owner: 'uuid not null',
    // The post, or the user.
    shown_by: 'uuid not null',
    purpose: 'text not null',
    open: 'boolean not null',
  },
  key: ['id', 'place'],
  indexes: { picture_uses_shown_by: '(shown_by)' },
  addedBy: {
    PostCreated: ({ postId, details }, { user }) =>
      details?.media?.map(({ id }) => ({ id, ended: null, owner: user, shown_by: postId, purpose: 'post', open: isOpen(details) })) ?? [],
    ProfileChanged: (event, { user }) =>
      faces.flatMap((purpose) =>
        event[purpose] ? { id: event[purpose].id, ended: null, owner: user, shown_by: user, purpose, open: true } : [],
      ),
  },
  removedBy: {
    PostDeleted: ({ postId }, { user }) => ({ shown_by: postId, owner: user }),
    ProfileChanged: (event, { user }) => faces.filter((face) => event[face] !== undefined).map((purpose) => ({ shown_by: user, purpose })),
    AccountDeleted: (_, { user }) => ({ shown_by: user }),
  },
  keepsRemovedIn: 'ended',
});
