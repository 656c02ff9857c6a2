import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { packEventPosition } from '../../src/events/position.ts';
import { networkProjection } from '../../src/network/tables.ts';
import { dropSchema } from '../../src/projections/replay/shadow.ts';
import { ensureLive, notifySwap } from '../../src/projections/runner/checkpoints.ts';
import { gql, gqlResponse } from '../support/graphql-client.ts';
import { signUp } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem } from '../support/whole-system.ts';

test('a lagging read model keeps serving, but one that is being rebuilt never shows the past', async () => {
  const system = await startWholeSystem();
  onTestFinished(() => system.stop());
  const [[url], { log }, { database, caughtUp }, { schema }] = [system.urls, system.node, system.node.readSide!, networkProjection];
  const [ada] = await signUp(url, 'ada');
  const post = await ada.post('Since deleted');
  const past = await readAll(log);
  await ada.act('deletePost', `id: "${post.id}"`);
  await system.caughtUp();
  const query = `{ post(id: "${post.id}") { text } }`;

  async function invalidatePositions(): Promise<void> {
    const { positions } = caughtUp;
    await notifySwap(database);
    await eventually(() => caughtUp.positions !== positions, 'the gateway has noticed');
  }

  const place = packEventPosition(past.at(-1)!.commit, 0);
  await database.query({
    text: `create function stall() returns trigger language plpgsql as $$ begin raise lock_not_available; end $$;
      create trigger stall before update of place on starling.checkpoints for each row when (new.place <> ${place}) execute function stall()`,
  });
  await system.setRegistration('CLOSED');
  await invalidatePositions();
  expect(await gql(url, query)).toEqual({ post: null });

  await database.transaction({}, (db) => dropSchema(db, schema));
  await ensureLive(database, networkProjection, log.id);
  await database.transaction({}, (db) => networkProjection.write(db, schema, past));
  await database.query({ text: 'update starling.checkpoints set place = $2 where projection = $1', values: [schema, place] });
  await invalidatePositions();
  const [response, [socketError], ...pages] = await Promise.all([
    gqlResponse(url, query),
    once(new WebSocket(`${url.replace('http', 'ws')}/graphql`, 'graphql-transport-ws'), 'error'),
    ...[post.url, '/api/v1/timelines/public', '/healthz'].map((path) => fetch(new URL(path, url))),
  ]);
  expect(response.errors).toMatchObject([{ extensions: { code: 'OVERLOADED', messageId: 'error.rebuilding' } }]);
  expect(String(socketError)).toContain('503');
  expect(pages.map(({ status }) => status)).toEqual([503, 503, 200]);

  await database.query({ text: 'drop function stall cascade' });
  expect(await eventually(async () => (await gqlResponse(url, query)).data, 'the rebuild has finished', 30_000)).toEqual({ post: null });
});
