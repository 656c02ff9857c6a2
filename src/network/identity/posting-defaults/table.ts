import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { DefaultChosen } from './events.ts';
import { onDefaultChosen, toSetting } from './setting.ts';

const keyOf = (event: DefaultChosen, { user }: EventContext) => ({ user_id: user, name: toSetting(event).name });
const rowOf = (event: DefaultChosen, context: EventContext) => ({
  ...keyOf(event, context),
  value: JSON.stringify(toSetting(event).value),
});

export const postingDefaults = readModelTable({
  name: 'posting_defaults',
  columns: {
    user_id: 'uuid not null',
    name: 'text collate "C" not null',
    place: 'bigint not null',
    // As JSON.
    value: 'text not null',
  },
  key: ['user_id', 'name'],
  addedBy: onDefaultChosen(rowOf),
  removedBy: onDefaultChosen(keyOf),
  onAccountDeletion: { deleteBy: ['user_id'] },
});
