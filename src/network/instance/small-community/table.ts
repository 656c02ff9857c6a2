import { readModelTable } from '../../model/declarations/table.ts';

/** Every change of the setting. Messages and invitations depend on its value at their own time, so a change rewrites no other row. */
export const communityChanges = readModelTable({
  name: 'community_changes',
  columns: { place: 'bigint not null', is_on: 'boolean not null' },
  key: ['place'],
  readsSystemStreams: true,
  addedBy: { SmallCommunitySet: ({ on }) => ({ is_on: on }) },
  onAccountDeletion: { keepBecause: 'it names no users' },
});

/** An SQL condition: the site was a small community at some point between two log positions. */
export const wasSmallCommunity = (schema: string, from: string, to: string): string => `exists (
  select from ${schema}.community_changes began where began.is_on and began.place < ${to} and not exists (
    select from ${schema}.community_changes ended where ended.place > began.place and ended.place < ${from}))`;

/** An SQL expression for how often the mode has been turned off. */
export const countCommunityEnds = (schema: string): string => `(select count(*)::integer from ${schema}.community_changes where not is_on)`;
