import { signal } from '@preact/signals';
import { execute } from '../../../../base/api.ts';
import { storedSignal } from '../../../../base/storage.ts';
import { viewer } from '../../../model/viewer.ts';
import { suggestedChannelsQuery, type SuggestedChannelsQuery } from './suggestions.generated.ts';

export type SuggestedChannel = SuggestedChannelsQuery['channels']['edges'][number]['node'];

const newcomerMs = 30 * 86_400_000;

/** The open channels, if the viewer is a newcomer and is in no channel. */
export const suggestedChannels = signal<readonly SuggestedChannel[]>([]);

/** The id of the user who has dismissed the suggestions in this browser. */
export const dismissedBy = storedSignal('dismissed channels', '');

/** It never rejects. */
export async function loadSuggestedChannels(): Promise<void> {
  const me = viewer.peek();
  const isWanted = me && me.id !== dismissedBy.peek() && Date.now() - Date.parse(me.createdAt) < newcomerMs;
  const found = isWanted && (await execute(suggestedChannelsQuery).catch(() => undefined));
  const channels = found && found.joined.edges.length === 0 ? found.channels.edges.map(({ node }) => node) : [];
  suggestedChannels.value = channels.filter((each) => each.access === 'OPEN' && each.status === 'ACTIVE' && each.viewerRole === 'NONE');
}
