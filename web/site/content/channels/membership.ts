import { signal } from '@preact/signals';
import type { Post } from '../../model/fragments.generated.ts';
import type { PostChannel } from '../../model/types.ts';

export const isMember = ({ viewerRole }: Pick<PostChannel, 'viewerRole'>): boolean => viewerRole === 'MEMBER' || viewerRole === 'MANAGER';

/** No block or mute hides such a post, because the viewer could not moderate it otherwise. */
export const managesChannelOf = ({ channel }: { readonly channel: PostChannel | null }): boolean => channel?.viewerRole === 'MANAGER';

/** Only the members of a post's channel can reply to the post or edit it. */
export const mustJoin = ({ channel }: Post): boolean => channel !== null && !isMember(channel);

/** The ids of the pinned posts of each channel that has been loaded. */
export const pinnedIds = signal<Readonly<Record<string, readonly string[]>>>({});

/** Counts the events after which the members of any channel may have changed, including the viewer. */
export const accessChanges = signal(0);
