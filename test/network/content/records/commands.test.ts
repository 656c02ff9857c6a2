import { expect, test } from 'vitest';
import { IdSet } from '../../../../src/actors/id-set.ts';
import { limits } from '../../../../src/config/limits.ts';
import { decider } from '../../../../src/network/commands.ts';
import type { RecordId } from '../../../../src/network/content/records/keys.ts';
import { ann, annRegistered, given } from '../../../support/given.ts';

const first = { recordId: '01890000-0000-7000-8000-000000000001' as RecordId, collection: 'kudos', key: 'a' };
const second = { ...first, recordId: '01890000-0000-7000-8000-000000000002' as RecordId };
const createdAndDeleted = (record: typeof first) => (['RecordCreated', 'RecordDeleted'] as const).map((type) => ({ type, ...record }));

test('a late deletion does not remove a newer record with the same key', () =>
  given(annRegistered, ...createdAndDeleted(first), { type: 'RecordCreated', ...second })
    .when({ type: 'DeleteRecord', ...first })
    .isAcceptedWithNothingToRecord());

test('erasing the key of a deleted record does not change the state', () => {
  const stateWith = (key: string) => {
    const events = [...createdAndDeleted({ ...first, key }), { type: 'RecordCreated', ...second } as const];
    const { recordIds, recordKeyHashes } = events.reduce(decider.evolve, decider.initial(ann));
    return Buffer.concat([recordIds!.packed(), recordKeyHashes!.packed()]);
  };
  expect(stateWith('')).toEqual(stateWith('a'));
  expect(stateWith('')).toHaveLength(32);
});

test('limits the number of records', () => {
  const state = decider.evolve(decider.initial(ann), annRegistered);
  const decideWith = (count: number) =>
    decider.decide({ type: 'CreateRecord', ...first }, { ...state, recordIds: new IdSet(new Uint8Array(16 * count)) });
  expect(decideWith(limits.recordsMax - 1).accepted).toBe(true);
  expect(decideWith(limits.recordsMax)).toEqual({ accepted: false, rejection: 'too-many-records' });
});
