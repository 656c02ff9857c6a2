import { accept, defineCommand, reject } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { isLinkPreview } from '../../model/values/link-preview.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import type { EditsState } from '../edits/commands.ts';
import type { PostsState } from '../posts/commands.ts';

const rejections = ['post-not-found', 'edited-meanwhile'] as const;

const attachLinkPreview = defineCommand('AttachLinkPreview', {
  format: 7,
  fields: { postId: field.id(parsePostId), version: field.anyNumber, followersOnly: field.boolean, preview: field.matching(isLinkPreview) },
  // A retry may have fetched the page again.
  fingerprint: ['postId', 'version'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, version, followersOnly: isRestricted, preview }, state: PostsState & EditsState) {
    if (!state.posts?.has(postId)) return reject('post-not-found');
    if (version !== (state.editCounts?.[postId] ?? 0) || state.postsWithoutPreview?.has(postId)) return reject('edited-meanwhile');
    return accept({ type: 'LinkPreviewAttached', postId, version, followersOnly: isRestricted, preview });
  },
});

const removeLinkPreview = defineCommand('RemoveLinkPreview', {
  format: 8,
  /** `version` is the one that the gateway saw. A later one may have attachments instead, whose use the event would end. */
  fields: { postId: field.id(parsePostId), version: field.anyNumber, hasPreview: field.boolean },
  fingerprint: ['postId'],
  conflictKey: ({ postId }) => postId,
  decide({ postId, version, hasPreview }, state: PostsState & EditsState) {
    if (!state.posts?.has(postId)) return reject('post-not-found');
    if (!hasPreview || state.postsWithoutPreview?.has(postId)) return accept();
    return version === (state.editCounts?.[postId] ?? 0) ? accept({ type: 'LinkPreviewRemoved', postId }) : reject('edited-meanwhile');
  },
});

export const linkPreviewCommands = { initial: {}, rejections, commands: [attachLinkPreview, removeLinkPreview], handlers: {} } as const;
