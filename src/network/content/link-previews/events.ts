import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import { eraseImage } from '../../model/values/image.ts';
import { isLinkPreview, type LinkPreview } from '../../model/values/link-preview.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { postImagesKey, postKey } from '../posts/redaction.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';
import { repeatForPost } from '../../model/declarations/withdrawal.ts';

export const linkPreviewsStream = 'link-previews' as StreamName;

export const isErasedPreview = ({ url }: LinkPreview): boolean => url === '';

const previewKey = ({ postId }: { readonly postId: string }) => `preview ${postId}`;

const keepPreviewsOff = keepStricter('link previews being off', (event) => Number(!event?.['enabled']));

export const linkPreviewEvents = {
  /**
   * A preview is stored in the author's stream, so that replays and restores need no network. It belongs to one version of the post: an edit
   * removes it, and attaches it again in the same commit if the link is unchanged.
   */
  LinkPreviewAttached: defineEvent('LinkPreviewAttached', {
    generation: 5,
    fields: {
      postId: field.id(parsePostId),
      /** The number of edits before this version. */
      version: field.matching((value): value is number => Number.isInteger(value)),
      /** True for every restricted post, despite its stored name. It decides who may download the image. */
      followersOnly: field.boolean,
      preview: field.matching(isLinkPreview).personal(),
    },
    affects: ['cache', 'timelines'],
    ifUndone: 'harmless',
    redaction: {
      rules: [
        {
          fields: ['preview'],
          // Every edit ends the second key.
          until: (event) => [postKey(event), postImagesKey(event), previewKey(event)],
          repair: { noneBecause: 'the read model ignores an erased preview' },
          redact: ({ preview: { image }, ...event }) => ({
            ...event,
            preview: { url: '', title: '', description: '', siteName: '', ...(image && { image: eraseImage(image) }) },
          }),
        },
      ],
    },
  }),

  /** The author removed the preview. The post never gets another one. */
  LinkPreviewRemoved: defineEvent('LinkPreviewRemoved', {
    generation: 6,
    fields: { postId: field.id(parsePostId) },
    affects: ['cache', 'timelines'],
    ifUndone: repeatForPost('removed link preview'),
    ifLost: { recreate: [addedRows('removed_previews', 'author_id as owner, post_id as "postId"')] },
    redaction: { ends: previewKey },
  }),

  LinkPreviewsSet: defineEvent('LinkPreviewsSet', {
    generation: 5,
    fields: { enabled: field.boolean },
    affects: ['cache'],
    ifUndone: keepPreviewsOff,
    ifLost: 'precaution',
  }),
};

export type LinkPreviewAttached = EventOf<typeof linkPreviewEvents, 'LinkPreviewAttached'>;
