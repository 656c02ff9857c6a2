import { readModelTable } from '../../model/declarations/table.ts';
import { toTagKey } from './events.ts';

/** `tag` is the normalized key, as in `hashtags`. Public posts with a followed hashtag appear in the user's home timeline. */
export const followedTags = readModelTable({
  name: 'followed_tags',
  columns: { user_id: 'uuid not null', tag: 'text collate "C" not null', place: 'bigint not null', name: 'text not null' },
  key: ['user_id', 'tag'],
  addedBy: { TagFollowed: ({ tag }, { user }) => ({ user_id: user, tag: toTagKey(tag), name: tag }) },
  removedBy: {
    TagUnfollowed: ({ tag }, { user }) => ({ user_id: user, tag: toTagKey(tag) }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
