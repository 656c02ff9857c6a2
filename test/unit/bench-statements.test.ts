import { PassThrough } from 'node:stream';
import pg from 'pg';
import { expect, test } from 'vitest';
import { statementCalls } from '../../bench/measure/statements.ts';
import { advanceCheckpoint } from '../../src/projections/runner/checkpoints.ts';

const connect = () => new pg.Connection({ stream: () => new PassThrough() });

function send(connection: pg.Connection, text: string, name = ''): void {
  connection.parse({ name, text, types: [] }, true);
  connection.bind({ statement: name }, true);
}

test('counts the statements of a projection separately from those that run meanwhile, and then restores the driver', () => {
  const before = Object.getOwnPropertyDescriptors(pg.Connection.prototype);
  const [projection, request] = [connect(), connect()];
  const checkpoint = advanceCheckpoint({ schema: 'network', epoch: '1' }, null, '1');
  send(request, 'select 0');

  statementCalls.startCounting();
  send(projection, 'begin isolation level read committed');
  send(projection, checkpoint.text, checkpoint.name);
  send(request, 'select * from posts', 'posts');
  send(projection, 'commit');
  send(projection, 'select * from posts', 'posts');
  for (const text of ['begin', 'select\n  1', 'rollback']) request.query(text);

  expect(statementCalls.stopCounting()).toEqual({
    requests: { posts: 2, begin: 1, 'select 1': 1, rollback: 1 },
    projections: { 'begin isolation level read committed': 1, 'advance checkpoint': 1, commit: 1 },
  });
  expect(Object.getOwnPropertyDescriptors(pg.Connection.prototype)).toEqual(before);
});
