import { randomUUID } from 'node:crypto';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { systemClock, type Clock } from '../../../src/platform/clock.ts';
import { newLogId, type UserId } from '../../../src/events/ids.ts';
import { createPostgresAttemptLimits, deleteOldAttempts } from '../../../src/gateway/attempts/attempt-limits-postgres.ts';
import { closeRegistration, clearLockouts, openRegistration } from '../../../src/gateway/sessions/operator-locks.ts';
import { readCachedMode } from '../../../src/network/identity/registration/mode-cache.ts';
import { createPostgresSessions } from '../../../src/gateway/sessions/sessions-postgres.ts';
import type { Session } from '../../../src/gateway/sessions/sessions.ts';
import { limits } from '../../../src/config/limits.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import { stateTableSql, networkProjection } from '../../../src/network/tables.ts';
import { ensureLive } from '../../../src/projections/runner/checkpoints.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import { startTestPostgres, type TestPostgres } from '../../support/postgres.ts';
import { eventually } from '../../support/wait-for.ts';
import { isRevoked } from '../../../src/network/identity/accounts/ended-sessions.ts';
import { expectTiming } from '../../support/timing.ts';
import { createSessionTable } from '../../../src/gateway/sessions/session-table.ts';

const userId = '5f0f3a52-7c7e-5d7a-9a5b-0f3a1c2d4e5f' as UserId;
const logId = newLogId(systemRandom);
const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };

let postgres: TestPostgres;
let databases: Database[];
let statements: string[];
let template: string;
beforeAll(async () => {
  postgres = await startTestPostgres();
  const { database, target } = await postgres.createDatabase();
  await migrateSchema(database, stateTableSql);
  await ensureLive(database, networkProjection, logId);
  await database.close();
  template = target.database;
});
afterAll(() => postgres?.stop());
beforeEach(async () => {
  const { database, target } = await postgres.createDatabase({ poolSize: 4, template });
  databases = [database, await openDatabase(target, { logger: silentLogger, poolSize: 4 })];
  statements = [];
});
afterEach(async () => {
  await Promise.all(opened.splice(0).map((sessions) => sessions.close()));
  await databases[1]?.close();
});

const lookupCount = () => statements.filter((name) => name === 'find-session').length;

const opened: ReturnType<typeof createPostgresSessions>[] = [];
function openSessions(on: Database, clock: Clock = systemClock) {
  const counted: Database = {
    ...on,
    query: (statement) => {
      statements.push(statement.name ?? statement.text);
      return on.query(statement);
    },
  };
  const sessions = createPostgresSessions({ isRevoked, ...ports, clock, database: counted });
  opened.push(sessions);
  return sessions;
}

/** Waits until the session is served from the cache, without a query. */
async function waitUntilCached(sessions: ReturnType<typeof createPostgresSessions>, token: string) {
  await eventually(async () => {
    const before = lookupCount();
    return (await sessions.find(token)) !== null && lookupCount() === before;
  }, 'the session is cached');
}

/** Watches a session and waits for its initial check. After that, only a notification or a reconnect can reveal that it has ended. */
async function watch(sessions: ReturnType<typeof createPostgresSessions>, session: Session, onEnd: () => void) {
  const from = statements.length;
  const stop = sessions.onEnd(session, onEnd);
  await eventually(() => {
    const check = statements.indexOf('check-sessions', from);
    return check >= 0 && statements.includes('session-beat', check);
  }, 'a heartbeat after the check of the watched sessions');
  return stop;
}

/** Deletes sessions without sending a notification, and terminates the LISTEN connection. */
async function deleteAndDisconnect(...ended: readonly Session[]) {
  const database = databases[0]!;
  const hashes = ended.map(({ sessionId }) => Buffer.from(sessionId, 'base64url'));
  await database.query({ text: 'delete from starling.sessions where token_hash = any($1)', values: [hashes] });
  const cut = await database.query({
    text: `select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'starling listener' and datname = current_database()`,
  });
  expect(cut).toHaveLength(1);
}

/** Wraps the database so that the first session lookup reads its row, but does not return until `release` is called. */
function holdFirstLookup(database: Database) {
  let release: () => void = () => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  let requested = false;
  const slow: Database = {
    ...database,
    query: async <Row extends object>(statement: Parameters<Database['query']>[0]) => {
      const rows = await database.query<Row>(statement);
      if (statement.name === 'find-session' && !requested) {
        requested = true;
        await held;
      }
      return rows;
    },
  };
  return { slow, release, isInFlight: () => requested };
}

describe('sessions on several gateways', () => {
  test('are valid on every gateway, and are cached', async () => {
    const [here, there] = [openSessions(databases[0]!), openSessions(databases[1]!)];
    const { token, session } = await here.open(userId);
    expect(await there.find(token)).toMatchObject(session);
    expect(session.expiresAt - Date.now()).toBeGreaterThan(limits.sessionMs - 60_000);
    await waitUntilCached(there, token);
    expect(await there.find(token)).toMatchObject(session);
  });

  test('are loaded in a batch when looked up concurrently', async () => {
    const sessions = openSessions(databases[0]!);
    const all = await Promise.all(Array.from({ length: 50 }, async () => sessions.open(userId)));
    // Each lookup starts in its own macrotask, as it would for separate requests.
    const requested = all.map(
      ({ token }) => new Promise<Session | null>((resolve, reject) => setImmediate(() => void sessions.find(token).then(resolve, reject))),
    );
    expect((await Promise.all(requested)).map((found) => found?.sessionId)).toEqual(all.map(({ session }) => session.sessionId));
    expect(lookupCount()).toBeLessThanOrEqual(2);
  });

  test('have random tokens of at least 256 bits', async () => {
    const sessions = openSessions(databases[0]!);
    const tokens = await Promise.all(Array.from({ length: 50 }, async () => (await sessions.open(userId)).token));
    expect(new Set(tokens.map((token) => token.slice(0, 12))).size).toBe(50);
    for (const token of tokens) expect(Buffer.from(token.slice('st_'.length), 'base64url').length).toBeGreaterThanOrEqual(32);
  });

  test('end on every gateway when ended on one', async () => {
    const [here, there] = [openSessions(databases[0]!), openSessions(databases[1]!)];
    for (let round = 0; round < 5; round++) {
      const { token, session } = await here.open(userId);
      await waitUntilCached(there, token);
      const closed = new Promise<void>((resolve) => void there.onEnd(session, resolve));
      const begin = performance.now();
      await here.end(session.sessionId);
      await closed;
      expect(await there.find(token)).toBeNull();
      expect(await here.find(token)).toBeNull();
      expectTiming(performance.now() - begin).toBeLessThan(1_000);
    }
  });

  test('can all be ended for one user, except the current one', async () => {
    const [here, there] = [openSessions(databases[0]!), openSessions(databases[1]!)];
    const [kept, ended, other] = [await here.open(userId), await here.open(userId), await here.open(randomUUID() as UserId)];
    for (const { token } of [kept, ended, other]) await waitUntilCached(there, token);
    const closed = new Promise<void>((resolve) => void there.onEnd(ended.session, resolve));
    await here.endAll(userId, { logId: logId, commit: 9, index: 0 }, kept.session.sessionId);
    await closed;
    expect(await Promise.all([kept, ended, other].map(({ token }) => there.find(token)))).toMatchObject([
      kept.session,
      null,
      other.session,
    ]);
  });

  test('are rechecked after the LISTEN connection is lost', async () => {
    const [here, there] = [openSessions(databases[0]!), openSessions(databases[1]!)];
    const kept = await here.open(userId);
    const ended = await here.open(userId);
    await waitUntilCached(there, kept.token);
    await waitUntilCached(there, ended.token);
    const calls: string[] = [];
    await watch(there, kept.session, () => calls.push('kept'));
    await watch(there, ended.session, () => calls.push('ended'));
    await deleteAndDisconnect(ended.session);
    await eventually(() => calls.length > 0, 'the ended session is detected');
    expect(calls).toEqual(['ended']);
    expect(await there.find(ended.token)).toBeNull();
    expect(await there.find(kept.token)).toMatchObject(kept.session);
  });

  test('are not cached if they end during the lookup', async () => {
    const { slow, isInFlight, release } = holdFirstLookup(databases[1]!);
    const [here, there] = [openSessions(databases[0]!), openSessions(slow)];
    const other = await here.open(userId);
    const stopWatching = there.onEnd(other.session, () => undefined);
    const { token, session } = await here.open(userId);
    const finding = there.find(token);
    await eventually(isInFlight, 'the lookup is in flight');
    await here.end(session.sessionId);
    // Notifications arrive in order, so once this one has arrived, the earlier one has too.
    const known = new Promise<void>((resolve) => void there.onEnd(other.session, resolve));
    await here.end(other.session.sessionId);
    await known;
    release();
    await finding;
    expect(await there.find(token)).toBeNull();
    stopWatching();
  });

  test('are not cached if they end during the lookup and the notification is lost', async () => {
    const { slow, isInFlight, release } = holdFirstLookup(databases[1]!);
    const [here, there] = [openSessions(databases[0]!), openSessions(slow)];
    const [watched, ended] = [await here.open(userId), await here.open(userId)];
    let noticed = false;
    await watch(there, watched.session, () => (noticed = true));
    const finding = there.find(ended.token);
    await eventually(isInFlight, 'the lookup is in flight');
    await deleteAndDisconnect(watched.session, ended.session);
    await eventually(() => noticed, 'the end of the watched session is detected');
    release();
    await finding;
    expect(await there.find(ended.token)).toBeNull();
  });

  test('expire and notify their listeners', async () => {
    let ahead = 0;
    const clock: Clock = { ...systemClock, now: () => systemClock.now() + ahead };
    const sessions = openSessions(databases[0]!, clock);
    const { token, session } = await sessions.open(userId);
    const ended = new Promise<void>((resolve) => void sessions.onEnd(session, resolve));
    expect(await sessions.find(token)).not.toBeNull();
    ahead = limits.sessionMs + 1;
    expect(await sessions.find(token)).toBeNull();
    await ended;
  });

  test('survive a clock that was a month ahead, because they are deleted only long after they expire', async () => {
    const { token } = await openSessions(databases[0]!).open(userId);
    const startLater = async (ms: number) => {
      const sessions = openSessions(databases[0]!, { ...systemClock, now: () => systemClock.now() + ms });
      statements = [];
      await eventually(() => statements.some((text) => text.includes('delete from starling.log_in_attempts')), 'old rows are deleted');
      expect(await sessions.find(token)).toBeNull();
    };
    const month = 31 * 24 * 3_600_000;
    await startLater(month);
    expect(await openSessions(databases[0]!).find(token)).not.toBeNull();
    await startLater(3 * month);
    expect(await openSessions(databases[0]!).find(token)).toBeNull();
  });

  test('notify a listener that is added after they have ended', async () => {
    const [here, there] = [openSessions(databases[0]!), openSessions(databases[1]!)];
    const { session } = await here.open(userId);
    await here.end(session.sessionId);
    await new Promise<void>((resolve) => void there.onEnd(session, resolve));
  });

  test('do not notify removed listeners', async () => {
    const sessions = openSessions(databases[0]!);
    const { session } = await sessions.open(userId);
    const calls: string[] = [];
    sessions.onEnd(session, () => calls.push('left'))();
    const leave = sessions.onEnd(session, () => calls.push('left later'));
    sessions.onEnd(session, () => calls.push('stayed'));
    leave();
    await sessions.end(session.sessionId);
    expect(calls).toEqual(['stayed']);
  });

  test('are not queried for malformed tokens', async () => {
    const sessions = openSessions(databases[0]!);
    for (const token of ['', 'st_', `st_${'A'.repeat(42)}`, `st_${'A'.repeat(44)}`, `xx_${'A'.repeat(43)}`, `st_${'é'.repeat(43)}`]) {
      expect(await sessions.find(token)).toBeNull();
    }
    expect(lookupCount()).toBe(0);
  });
});

describe('the last use of a session', () => {
  const hourMs = 3_600_000;

  async function openCached() {
    const time = { now: systemClock.now() };
    const sessions = openSessions(databases[0]!, { ...systemClock, now: () => time.now });
    const { token } = await sessions.open(userId);
    await waitUntilCached(sessions, token);
    return { time, sessions, token, lastUsedAt: async () => (await sessions.list(userId))[0]!.lastUsedAt };
  }

  test('is recorded once an hour, on whichever gateway uses it', async () => {
    const { time, sessions, token, lastUsedAt } = await openCached();
    const openedAt = time.now;
    const there = openSessions(databases[1]!, { ...systemClock, now: () => time.now });
    time.now += hourMs;
    await Promise.all([sessions.find(token), there.find(token)]);
    expect(await lastUsedAt()).toBe(openedAt);
    for (const gateway of [sessions, there]) {
      time.now += hourMs + 1;
      await gateway.find(token);
      expect(await lastUsedAt()).toBe(time.now);
      await waitUntilCached(gateway, token);
    }
  });

  test('is not recorded after it has expired', async () => {
    const { time, sessions, token } = await openCached();
    time.now += limits.sessionMs;
    expect(await sessions.find(token)).toBeNull();
    expect(await databases[0]!.query({ text: 'select last_used_at from starling.sessions' })).toEqual([{ last_used_at: null }]);
  });

  test('does not make a request wait for a locked row', async () => {
    const { time, sessions, token, lastUsedAt } = await openCached();
    time.now += 2 * hourMs;
    await databases[1]!.transaction({}, async (db) => {
      await db.query({ text: 'select from starling.sessions for update' });
      expect(await sessions.find(token)).not.toBeNull();
    });
    expect(statements).not.toContain('read-session');
    await sessions.find(token);
    expect(await lastUsedAt()).toBe(time.now);
  });

  test.each(['disk_full', 'read_only_sql_transaction'])('fails no request if the database reports %s', async (condition) => {
    const { time, sessions, token } = await openCached();
    await databases[1]!.query({
      text: `create function starling.refuse() returns trigger language plpgsql as 'begin raise ${condition}; end';
        create trigger refuse before update on starling.sessions execute function starling.refuse()`,
    });
    time.now += 2 * hourMs;
    const found = await sessions.find(token).finally(() => databases[1]!.query({ text: 'drop function starling.refuse cascade' }));
    expect(found).not.toBeNull();
    expect(statements).toContain('read-session');
  });

  test('fails no request if the database rejects the write, and is recorded later', async () => {
    const { time, sessions, token, lastUsedAt } = await openCached();
    await databases[1]!.query({ text: 'alter table starling.sessions add constraint unwritable check (last_used_at is null)' });
    time.now += 2 * hourMs;
    expect(await sessions.find(token)).not.toBeNull();
    await databases[1]!.query({ text: 'alter table starling.sessions drop constraint unwritable' });
    await sessions.find(token);
    expect(await lastUsedAt()).toBe(time.now);
  });
});

describe('login attempts', () => {
  const attempts = (on: Database, clock: Clock = systemClock) =>
    createPostgresAttemptLimits({ database: on, clock, namespace: 'a namespace' });
  const rateLimited = { allowed: false, retryAfterMs: expect.any(Number) };

  test('are counted across all gateways', async () => {
    const [here, there] = [attempts(databases[0]!), attempts(databases[1]!)];
    for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++) {
      expect(await (time % 2 === 0 ? here : there).logIn('ada', '192.0.2.1')).toEqual({ allowed: true });
    }
    expect(await here.logIn('ada', '192.0.2.1')).toEqual(rateLimited);
    expect(await there.logIn('ada', '::ffff:192.0.2.1')).toEqual(rateLimited);
    expect(await there.logIn('ada', '192.0.2.2')).toEqual({ allowed: true });
    expect(await there.logIn('bea', '192.0.2.1')).toEqual({ allowed: true });
  });

  test('are all counted when concurrent', async () => {
    const both = [attempts(databases[0]!), attempts(databases[1]!)];
    const outcomes = await Promise.all(Array.from({ length: 40 }, (_, index) => both[index % 2]!.logIn('ada', '192.0.2.1')));
    expect(outcomes.filter(({ allowed }) => allowed)).toHaveLength(limits.logInAttemptsPerHandleMax);
  });

  test('are not counted when rate limited, so successful logins free the limit immediately', async () => {
    const here = attempts(databases[0]!);
    const outcomes = await Promise.all(
      Array.from({ length: limits.logInAttemptsPerAddressMax + 50 }, async (_, number) => here.logIn(`user${number}`, '192.0.2.1')),
    );
    const allowed = outcomes.flatMap((outcome, number) => (outcome.allowed ? [`user${number}`] : []));
    expect(allowed).toHaveLength(limits.logInAttemptsPerAddressMax);
    for (const handle of allowed) await here.loggedIn(handle, '192.0.2.1');
    const rows = await databases[0]!.query({ text: 'select count from starling.log_in_attempts where count > 0' });
    expect(rows).toEqual([]);
  });

  test('from one IP address cannot lock the user out at another', async () => {
    const here = attempts(databases[0]!);
    for (let time = 0; time < 3 * limits.logInAttemptsPerHandleAnywhereMax; time++) await here.logIn('ada', '192.0.2.66');
    expect(await here.logIn('ada', '192.0.2.1')).toEqual({ allowed: true });
  });

  test('from one IP address are limited across handles', async () => {
    const here = attempts(databases[0]!);
    const outcomes: boolean[] = [];
    for (let number = 0; number <= limits.logInAttemptsPerAddressMax; number++)
      outcomes.push((await here.logIn(`user${number}`, '2001:db8::1')).allowed);
    expect(outcomes.indexOf(false)).toBe(limits.logInAttemptsPerAddressMax);
    expect(await here.logIn('another', '2001:db8::2')).toEqual(rateLimited);
  });

  test('write no rows when rate limited, even for new handles', async () => {
    const here = attempts(databases[0]!);
    for (let number = 0; number < limits.logInAttemptsPerAddressMax; number++) await here.logIn(`user${number}`, '192.0.2.1');
    const rows = () =>
      databases[0]!.query<{ key: Buffer; count: number }>({ text: 'select key, count from starling.log_in_attempts order by key' });
    const before = await rows();
    for (let number = 0; number < 50; number++) expect(await here.logIn(`other${number}`, '192.0.2.1')).toEqual(rateLimited);
    expect(await rows()).toEqual(before);
  });

  test('do not count when they succeed', async () => {
    const here = attempts(databases[0]!);
    for (let time = 0; time < 3 * limits.logInAttemptsPerAddressMax; time++) {
      expect(await here.logIn('ada', '192.0.2.1')).toEqual({ allowed: true });
      await here.loggedIn('ada', '192.0.2.1');
    }
  });

  test('are allowed again after the window ends', async () => {
    let ahead = 0;
    const here = attempts(databases[0]!, { ...systemClock, now: () => systemClock.now() + ahead });
    for (let time = 0; time <= limits.logInAttemptsPerHandleMax; time++) await here.logIn('ada', '192.0.2.1');
    const late = await here.logIn('ada', '192.0.2.1');
    ahead = late.allowed ? 0 : late.retryAfterMs;
    expect(await here.logIn('ada', '192.0.2.1')).toEqual({ allowed: true });
  });

  test('recorded while the clock was ahead cause no lockout after it is corrected', async () => {
    let ahead = 8 * 3_600_000;
    const here = attempts(databases[0]!, { ...systemClock, now: () => systemClock.now() + ahead });
    for (let time = 0; time <= limits.logInAttemptsPerHandleMax; time++) await here.logIn('ada', '192.0.2.1');
    expect(await here.logIn('ada', '192.0.2.1')).toEqual(rateLimited);
    ahead = 0;
    for (let time = 0; time < limits.logInAttemptsPerHandleMax; time++)
      expect(await here.logIn('ada', '192.0.2.1')).toEqual({ allowed: true });
    expect(await here.logIn('ada', '192.0.2.1')).toEqual(rateLimited);
  });

  test('are cleared by expiry or by an operator without reopening registration', async () => {
    const here = attempts(databases[0]!);
    const count = async () => (await databases[0]!.query({ text: 'select from starling.log_in_attempts' })).length;
    await closeRegistration(databases[0]!);
    await here.logIn('ada', '192.0.2.1');
    await deleteOldAttempts(databases[0]!, Date.now() + limits.logInWindowMs + 1_000);
    expect([await count(), await readCachedMode(databases[0]!)]).toEqual([1, 'CLOSED']);
    await here.logIn('ada', '192.0.2.1');
    expect(await clearLockouts(databases[0]!, Date.now())).toBe(false);
    expect([await count(), await readCachedMode(databases[0]!)]).toEqual([1, 'CLOSED']);
    await openRegistration(databases[0]!);
    expect(await readCachedMode(databases[0]!)).toBe('OPEN');
  });

  test('store neither handles nor IP addresses', async () => {
    await attempts(databases[0]!).logIn('ada_lovelace', '192.0.2.1');
    const rows = await databases[0]!.query<{ row: string }>({
      text: `select convert_from(key, 'LATIN1') || attempts::text as row from starling.log_in_attempts attempts`,
    });
    expect(rows).toHaveLength(3);
    for (const { row } of rows) expect(row).not.toMatch(/ada_|lovelace|192\.0/);
  });
});

test('a session of the first release does not get its position from a partly built read model', async () => {
  const database = databases[0]!;
  await openSessions(database).open(userId);
  const positionAfter = async (text: string) => {
    await database.query({ text });
    await createSessionTable(database).backfillPositions(Number.MAX_SAFE_INTEGER);
    return (await database.query<{ place: string | null }>({ text: 'select place from starling.sessions' }))[0]!.place;
  };
  expect(await positionAfter('update starling.checkpoints set place = 1024')).toBeNull();
  const addShadow = `insert into starling.checkpoints (projection, log_id, version, epoch, place)
    select projection || '_shadow', log_id, version, 0, 2048 from starling.checkpoints`;
  expect(await positionAfter(addShadow)).toBeNull();
  expect(await positionAfter('update starling.checkpoints set place = 4096, is_building = false')).toBe('4096');
});
