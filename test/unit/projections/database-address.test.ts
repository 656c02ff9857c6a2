import { expect, it } from 'vitest';
import { completeDatabaseAddress, parseDatabaseAddress } from '../../../src/config/addresses/database.ts';

it.each([
  ['postgres://u:p@h/db', { user: 'u', password: 'p', database: 'db', hosts: [{ host: 'h', port: undefined }] }],
  ['postgresql://u:p@/db?host=/run/postgresql', { user: 'u', password: 'p', hosts: [{ host: '/run/postgresql', port: undefined }] }],
  ['postgresql://%2Frun%2Fpg/my%20db', { user: undefined, database: 'my db', hosts: [{ host: '/run/pg', port: undefined }] }],
  ['postgresql://u:p@s/w:o?r#d%@h:5433/db', { password: 'p@s/w:o?r#d%', hosts: [{ host: 'h', port: 5433 }] }],
  ['postgresql://u:p%40ss@[::1]:5433/db', { password: 'p@ss', hosts: [{ host: '::1', port: 5433 }] }],
  ['postgresql://h/db?user=me@server&password=x', { user: 'me@server', password: 'x', database: 'db' }],
  [
    'postgresql://a:1,b/db?target_session_attrs=read-write',
    {
      hosts: [
        { host: 'a', port: 1 },
        { host: 'b', port: undefined },
      ],
    },
  ],
  ['postgresql:///', { user: undefined, database: undefined, hosts: [{ host: undefined, port: undefined }] }],
])('parses %s as psql does', (address, parts) => {
  expect(parseDatabaseAddress(address)).toMatchObject(parts);
});

it.each([
  ['', undefined],
  ['?sslmode=require', 'require'],
  ['?ssl=true', 'verify-full'],
  ['?sslmode=no-verify', 'require'],
  ['?sslrootcert=/ca.pem', 'verify-full'],
])('interprets "%s" as sslmode %s', (query, mode) => {
  expect(parseDatabaseAddress(`postgresql://h/db${query}`).tls.mode).toBe(mode);
});

it('fills missing parts of the URL from the PG environment variables', () => {
  const variables = { PGHOST: '/run', PGPORT: '5433', PGSSLMODE: 'require', PGSSLROOTCERT: '/ca.pem' };
  expect(completeDatabaseAddress('postgresql:///x', variables)).toBe(
    'postgresql:///x?host=%2Frun&port=5433&sslmode=require&sslrootcert=%2Fca.pem',
  );
  const whole = 'postgresql://h:1/x?sslmode=disable';
  expect(completeDatabaseAddress(whole, { ...variables, PGSSLROOTCERT: undefined })).toBe(whole);
});
