import { expect, test } from 'vitest';
import { logHolds } from '../../../../src/network/integration/migration/holds/store.ts';
import { migrateRows } from '../../../../src/network/integration/migration/migrate.ts';
import { findInvalidRows } from '../../../../src/network/integration/migration/rows/invalid-rows.ts';
import { parseLines } from '../../../../src/network/integration/migration/rows/parse.ts';
import { channel, migrationOf, post, user } from '../../../support/migration.ts';
import { useProduct } from '../../../support/product.ts';

const product = useProduct({ secondGateway: false });
const { send, codes, act, find } = migrationOf(product);

/** The tables of a migration that the loss of the database takes. The read models are rebuilt from the log. */
const loseLedger = () =>
  product.system.services.database.query({ text: 'truncate starling.migrated_users, starling.migrated_posts, starling.migrated_rows' });

/** Writes the ledger as release 0.6.0 does. */
async function sendBesideOldNode(rows: readonly object[]): Promise<void> {
  const lines = rows.map((row) => JSON.stringify(row));
  const { rows: valid, invalid } = parseLines(lines, 0, Date.now());
  const services = { ...product.system.services, cluster: { understands: (generation: number) => generation < 9 } };
  const invalidRows = findInvalidRows(
    invalid.map(({ line }) => lines[line]!),
    Date.now(),
  );
  await migrateRows({ services, mode: 'update', asHistory: false }, valid, invalidRows);
}

test.for(['new', 'old'])('the holds of the %s release survive the loss of the database, until a row lifts them', async (age) => {
  const [author, unclear, shy, from, to] = ['author', 'unclear', 'shy', 'from', 'to'].map((id) => `${id} ${age}`) as [
    string,
    string,
    string,
    string,
    string,
  ];
  const root = post(`root ${age}`, author, 1, { channel: from });
  const valid = [user(unclear), channel(to, 'OPEN'), root];
  await send([user(author), user(shy), channel(from, 'OPEN'), ...valid]);
  const causes = [user(unclear, { locked: 1 }), channel(to, 'secret'), { ...root, channel: to }, user(shy, { locked: true })];
  await (age === 'new' ? send(causes, 'update') : sendBesideOldNode(causes));
  await act(shy, 'unlockAccount', 'commandId: "unlock"');
  const held = [
    post(`a ${age}`, unclear, 2),
    post(`b ${age}`, author, 2, { channel: to }),
    post(`c ${age}`, author, 2, { inReplyTo: root.id }),
  ];
  const refusals = ['user-rejected', 'channel-rejected', 'audience-unclear'];
  expect(await codes(held, 'update')).toEqual(refusals);

  if (age === 'old') await logHolds(product.system.services);
  await loseLedger();
  expect(await codes([...held, post(`d ${age}`, shy, 2)], 'update')).toEqual(refusals);
  expect([await find(`d ${age}`, 'id'), await find(`d ${age}`, 'visibility', shy)]).toEqual([null, { visibility: 'FOLLOWERS' }]);
  expect(await send([...valid, ...held], 'update')).toMatchObject({ created: 3, rejected: [] });
});

test('a row lifts a hold that is not in the log yet', async () => {
  await send([user('early')]);
  await sendBesideOldNode([user('early', { locked: 1 })]);
  expect(await codes([user('early'), post('early', 'early', 1)])).toEqual([]);
  await logHolds(product.system.services);
  expect(await codes([post('later', 'early', 2)])).toEqual([]);
});
