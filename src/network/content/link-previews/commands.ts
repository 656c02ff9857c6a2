import { accept, parseString, reject, type CommandDefinition } from '../../../actors/decider.ts';
import { isLinkPreview } from '../../model/link-preview.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { EditsState } from '../edits/commands.ts';
import type { PostsState } from '../posts/commands.ts';
import type { LinkPreviewAttached } from './events.ts';

type AttachLinkPreview = Omit<LinkPreviewAttached, 'type'> & { readonly type: 'AttachLinkPreview' };

const rejections = ['post-not-found', 'edited-meanwhile'] as const;

const attachLinkPreview: CommandDefinition<AttachLinkPreview, PostsState & EditsState, (typeof rejections)[number]> = {
  type: 'AttachLinkPreview',
  format: 7,
  parse(body) {
    const { version, followersOnly, preview } = body;
    const postId = parseString(body['postId'], parsePostId);
    if (!postId || typeof version !== 'number' || typeof followersOnly !== 'boolean' || !isLinkPreview(preview)) return undefined;
    return { type: 'AttachLinkPreview', postId, version, followersOnly, preview };
  },
  // A retry may have fetched the page again.
  fingerprintFields: ({ postId, version }) => [postId, version],
  conflictKey: ({ postId }) => postId,
  decide({ postId, version, followersOnly, preview }, state) {
    if (!state.posts?.has(postId)) return reject('post-not-found');
    if (version !== (state.editCounts?.[postId] ?? 0)) return reject('edited-meanwhile');
    return accept({ type: 'LinkPreviewAttached', postId, version, followersOnly, preview });
  },
};

export const linkPreviewCommands = { initial: {}, rejections, commands: [attachLinkPreview], handlers: {} } as const;
