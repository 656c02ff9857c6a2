import { test } from 'vitest';
import { annRegistered, given, post1 } from '../../../support/given.ts';

const preview = { url: 'https://news.example/', title: 'News', description: '', siteName: '' };
const posted = { type: 'PostCreated', postId: post1, text: preview.url } as const;
const edited = { ...posted, type: 'PostEdited', number: 1, details: { visibility: 'followers' }, formerHandles: [] } as const;
const attach = { type: 'AttachLinkPreview', postId: post1, version: 0, followersOnly: false, preview } as const;
const attached = { ...attach, type: 'LinkPreviewAttached' } as const;

test('attaches a preview to the current version', () => given(annRegistered, posted).when(attach).isAcceptedWith(attached));

test('rejects the preview of a former version', () => given(annRegistered, posted, edited).when(attach).isRejectedWith('edited-meanwhile'));

test('rejects the preview of a deleted post', () =>
  given(annRegistered, posted, { type: 'PostDeleted', postId: post1 }).when(attach).isRejectedWith('post-not-found'));

test('an edit carries a preview over with the audience of the post', () =>
  given(annRegistered, posted)
    .when({ ...edited, type: 'EditPost', asked: 'hash', changesNothing: false, preview })
    .isAcceptedWith(edited, { ...attached, version: 1, followersOnly: true }));

const remove = { type: 'RemoveLinkPreview', postId: post1, version: 0, hasPreview: true } as const;
const removed = { type: 'LinkPreviewRemoved', postId: post1 } as const;

test('removes the preview of the current version only', () => {
  given(annRegistered, posted, attached).when(remove).isAcceptedWith(removed);
  given(annRegistered, posted, attached, edited).when(remove).isRejectedWith('edited-meanwhile');
});

test('neither a fetch nor an edit that was on its way brings a removed preview back', () => {
  given(annRegistered, posted, attached, removed).when(attach).isRejectedWith('edited-meanwhile');
  given(annRegistered, posted, attached, removed)
    .when({ ...edited, type: 'EditPost', asked: 'hash', changesNothing: false, preview })
    .isAcceptedWith(edited);
});
