import { entitiesOf } from '../../words/entities.ts';
import { table } from '../../projections/tables/table.ts';
import { isOpen, isPublic } from './events.ts';

/** Hashtags of public posts: an unlisted one stands in no timeline of a hashtag. */
export const hashtags = table({
  name: 'hashtags',
  columns: {
    tag: 'text collate "C" not null',
    post_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['post_id', 'tag'],
  indexes: { hashtags_by_tag: '(tag, place)' },
  addedBy: {
    PostCreated: ({ postId, text, details }) =>
      !isPublic(details) ? [] : entitiesOf(text).hashtags.map(({ key }) => ({ tag: key, post_id: postId })),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
});

/** Who is mentioned in which post, by handle, if the user existed by then. */
export const mentions = table({
  name: 'mentions',
  columns: {
    post_id: 'uuid not null',
    handle: 'text collate "C" not null',
    place: 'bigint not null',
    // Where the mention stands among those of the post.
    number: 'int not null',
  },
  key: ['post_id', 'handle'],
  indexes: { mentions_by_handle: '(handle, place)' },
  addedBy: {
    PostCreated: ({ postId, text, details }) =>
      !isOpen(details) ? [] : entitiesOf(text).handles.map((handle, number) => ({ post_id: postId, handle, number })),
  },
  unless: 'not exists (select from schema.users where users.handle = new.handle and users.place < new.place)',
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
});
