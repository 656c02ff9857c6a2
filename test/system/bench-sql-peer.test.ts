import { Client } from 'pg';
import { v7 as newId } from 'uuid';
import { expect, onTestFinished, test } from 'vitest';
import { startFullSql } from '../../bench/peers/full-sql.ts';
import { servePeer } from '../../bench/peers/gateway.ts';
import { findEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { tempDir } from '../support/temp-dir.ts';

test("the benchmark's SQL peer stores everything that a Starling post does, once for each idempotency key", async () => {
  const directory = await tempDir('sql-peer');
  const peer = await startFullSql(directory);
  const gateway = await servePeer(peer);
  const client = new Client({ ...(await findEmbeddedPostgres(directory)), port: 5432 });
  onTestFinished(async () => {
    await client.end();
    await gateway.close();
    await peer.close();
  });
  await client.connect();
  const [ann, bob] = [newId(), newId()];
  await peer.load({
    users: [
      { id: ann, handle: 'ann', name: 'Ann' },
      { id: bob, handle: 'bob', name: 'Bob' },
    ],
    follows: [],
    posts: [{ id: newId(), author: ann, text: 'Hello @ann #first', createdAt: 0 }],
    sessions: [{ token: 'secret', user: ann }],
  });
  async function post(text: string, commandId?: string): Promise<unknown> {
    const query = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { position } }';
    const response = await fetch(`http://127.0.0.1:${gateway.port}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: 'Bearer secret' },
      body: JSON.stringify({ query, variables: { input: { text, commandId } } }),
    });
    return response.json();
  }
  const column = async (text: string) => (await client.query({ text, rowMode: 'array' })).rows.flat();

  const text = 'Coffee with @Bob and @nobody #Morning';
  const first = await post(text, 'one');
  expect(await post(text, 'one')).toEqual(first);
  expect(await post('Tea', 'one')).toMatchObject({ errors: [{ message: expect.stringContaining('idempotency key') }] });
  await post('Cake');

  expect(await column('select tag from hashtags order by 1')).toEqual(['first', 'morning']);
  expect(await column('select handle from mentions join users on id = user_id order by 1')).toEqual(['ann', 'bob']);
  expect(await column('select post_count::int from users order by handle')).toEqual([3, 0]);
  expect(await column(`select payload ->> 'text' from outbox order by id`)).toEqual([text, 'Cake']);
  const search = `select text from posts where to_tsvector('simple', text) @@ 'coffee'`;
  await client.query('set enable_seqscan = off');
  expect(await column(search)).toEqual([text]);
  expect((await column(`explain ${search}`)).join()).toContain('Bitmap Index Scan');
});
