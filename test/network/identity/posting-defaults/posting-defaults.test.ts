import { expect, onTestFinished, test } from 'vitest';
import { appAt } from '../../../support/mastodon-app.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { register } from '../../../support/graphql-client.ts';

test("an app's post has the default visibility, unless it names another", { tags: 'journey' }, async () => {
  const system = await startWholeSystem();
  onTestFinished(() => system.stop());
  const app = appAt(system.urls[0], (await register(system.urls[0], 'eve')).token);
  await app.patch('accounts/update_credentials', { source: { privacy: 'private' } });
  expect(await app.post('statuses', { status: 'hello' })).toMatchObject({ visibility: 'private' });
  expect(await app.post('statuses', { status: 'hello, all', visibility: 'public' })).toMatchObject({ visibility: 'public' });
});

test('a post uses the latest default visibility while the read model is behind', async () => {
  const system = await startWholeSystem({ secondGateway: true });
  onTestFinished(() => system.stop());
  const { token } = await register(system.urls[0], 'eve');
  await system.caughtUp();
  await system.services.database.transaction({ noTimeout: true }, async (db) => {
    await db.query({ text: `set local idle_in_transaction_session_timeout = 0; lock table ${live}.posting_defaults in share mode` });
    await appAt(system.urls[0], token).patch('accounts/update_credentials', { source: { privacy: 'private' } });
    expect(await appAt(system.urls[1], token).post('statuses', { status: 'hello' })).toMatchObject({ visibility: 'private' });
  });
});
