import type { DomainEvent, EventType } from '../../events/event-types.ts';
import type { FieldOf } from '../../events/redaction-rules.ts';
import { isErasedPost } from '../../network/content/posts/redaction.ts';
import { changesMembers } from '../../network/messaging/groups/change.ts';
import { isErasedImage } from '../../network/model/image.ts';

/** An event that removes the remains of erased content. An erased password needs none, because an empty hash matches no password. */
export type Repair = DomainEvent | 'password';

type Repairs<Event> = { readonly [Field in FieldOf<Event>]?: (event: Event) => Repair | false };

const untitled = 'Untitled';

/**
 * For each erasable field, returns a repair if it was erased. Copying the event that replaced the content would bring in data from after
 * the recovery point, such as an intruder's password.
 */
export const repairs: { readonly [Type in EventType]?: Repairs<Extract<DomainEvent, { type: Type }>> } = {
  PostCreated: { text: (post) => isErasedPost(post) && { type: 'PostDeleted', postId: post.postId } },
  PostEdited: { text: (post) => isErasedPost(post) && { type: 'PostDeleted', postId: post.postId } },
  PostScheduled: { text: (post) => isErasedPost(post) && { type: 'ScheduledPostCanceled', scheduleId: post.scheduleId } },
  // The read model ignores an erased preview.
  LinkPreviewAttached: { preview: () => false },
  MessageSent: {
    text: ({ messageId, text, media = [], change }) =>
      !changesMembers(change) && text === '' && media.every(isErasedImage) && { type: 'MessageDeleted', messageId },
  },
  RecordCreated: { key: ({ data, ...record }) => record.key === '' && data === undefined && { ...record, type: 'RecordDeleted' } },

  UserRegistered: {
    passwordHash: ({ passwordHash }) => passwordHash === '' && 'password',
    name: ({ name }) => name === '' && { type: 'ProfileChanged', name },
  },
  PasswordChanged: { passwordHash: ({ passwordHash }) => passwordHash === '' && 'password' },
  ProfileChanged: {
    // The handle is filled in later, because this event does not contain it.
    name: ({ name }) => name === '' && { type: 'ProfileChanged', name },
    avatar: ({ avatar }) => !!avatar && isErasedImage(avatar) && { type: 'ProfileChanged', avatar: null },
    header: ({ header }) => !!header && isErasedImage(header) && { type: 'ProfileChanged', header: null },
  },
  // A former version keeps its addresses and keys, and the next fetch of the actor restores the rest.
  RemoteActorChanged: { actor: () => false },
  EmailAddressSet: { address: ({ address, revision }) => address === '' && { type: 'EmailAddressRemoved', revision: revision + 1 } },
  AliasAdded: { uri: ({ uri, aliasId }) => uri === '' && { type: 'AliasRemoved', aliasId } },
  InvitationCreated: { code: ({ code, invitationId }) => code === '' && { type: 'InvitationEnded', invitationId } },
  AnnouncementSaved: { text: ({ text, announcementId, by }) => text === '' && { type: 'AnnouncementRemoved', announcementId, by } },
  RecoveryCodeMade: { codeHash: ({ codeHash }) => codeHash === '' && { type: 'RecoveryCodeUsed' } },
  PasskeyAdded: { publicKey: ({ publicKey, keyId }) => publicKey === '' && { type: 'PasskeyRemoved', keyId } },
  IdentityLinked: { identity: ({ identity }) => identity === '' && { type: 'IdentityUnlinked' } },

  ListCreated: { title: ({ title, listId }) => title === '' && { type: 'ListRenamed', listId, title: untitled } },
  ListRenamed: { title: (list) => list.title === '' && { ...list, title: untitled } },
  FilterSaved: { title: (filter) => filter.title === '' && { ...filter, title: untitled } },
  FilterKeywordSaved: { keyword: ({ keyword, filterId, id }) => keyword === '' && { type: 'FilterKeywordRemoved', filterId, id } },
  // All erased words, or hashtags, of a user count as one.
  WordMuted: { word: ({ word }) => word === '' && { type: 'WordUnmuted', word } },
  WordUnmuted: { word: () => false },
  TagFollowed: { tag: ({ tag }) => tag === '' && { type: 'TagUnfollowed', tag } },
  TagUnfollowed: { tag: () => false },
  PrivateNoteSaved: { text: ({ text, otherId }) => text === '' && { type: 'PrivateNoteCleared', otherId } },
};
