import { defineEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const linkPreviewsStream = 'link-previews' as StreamName;

export type LinkPreviewsSet = { readonly type: 'LinkPreviewsSet'; readonly enabled: boolean };

export const linkPreviewEvents = {
  LinkPreviewsSet: defineEvent<LinkPreviewsSet, [boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    toFields: ({ enabled }) => [enabled],
    fits: (fields) => fields.length === 1 && typeof fields[0] === 'boolean',
    fromFields: ([enabled]) => ({ type: 'LinkPreviewsSet', enabled }),
  }),
};
