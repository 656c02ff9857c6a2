import { createHook } from 'node:async_hooks';
import { describe, expect, test } from 'vitest';
import { createPasswords, hashPassword } from '../../../src/gateway/sessions/passwords.ts';
import { expectTiming } from '../../support/timing.ts';

describe('passwords', () => {
  test('are hashed with argon2id and the OWASP parameters', async () => {
    const hash = await hashPassword('correct horse');
    expect(hash).toMatch(/^\$argon2id\$v=19\$m=19456,t=2,p=1\$/);
    expect(hash).not.toContain('horse');
    expect(await hashPassword('correct horse')).not.toBe(hash);
  });

  test('match only their own hash, and never a missing or invalid one', async () => {
    const passwords = createPasswords();
    const hash = await passwords.hash('correct horse');
    expect(await passwords.verify('correct horse', hash)).toBe(true);
    expect(await passwords.verify('Correct horse', hash)).toBe(false);
    expect(await passwords.verify('the password of nobody', null)).toBe(false);
    expect(await passwords.verify('the password of nobody', '!')).toBe(false);
    expect(await passwords.verify('', '')).toBe(false);
  });

  test('match regardless of Unicode normalization', async () => {
    const passwords = createPasswords();
    expect(await passwords.verify('zürich mañana', await passwords.hash('zu\u0308rich man\u0303ana'))).toBe(true);
  });

  test('are hashed even for a user who does not exist, so that timing reveals nothing', async () => {
    const passwords = createPasswords();
    const hash = await passwords.hash('correct horse');
    await passwords.verify('warm', null);
    for (const recorded of [hash, null, 'no hash']) {
      // Hashing is a job for the thread pool. A shortcut would create only promises.
      let jobs = 0;
      const hook = createHook({ init: (_, type) => void (jobs += Number(type !== 'PROMISE')) }).enable();
      await passwords.verify('wrong horse', recorded).finally(() => hook.disable());
      expect(jobs).toBeGreaterThan(0);
    }
    // Alternate between the cases, so that background load affects them equally.
    const best = new Map<string | null, number>();
    for (let round = 0; round < 9; round++) {
      for (const recorded of [hash, null, 'no hash']) {
        const begin = performance.now();
        await passwords.verify('wrong horse', recorded);
        best.set(recorded, Math.min(best.get(recorded) ?? Infinity, performance.now() - begin));
      }
    }
    const [known, unknown, unusable] = [best.get(hash)!, best.get(null)!, best.get('no hash')!];
    // The fastest runs should differ only by noise. Skipping the hash would be about a thousand times faster.
    expectTiming(unknown / known).toBeGreaterThan(0.4);
    expectTiming(unknown / known).toBeLessThan(2.5);
    expectTiming(unusable / known).toBeGreaterThan(0.4);
  });

  test('are hashed with limited concurrency, and rejected when the queue is full', async () => {
    const passwords = createPasswords({ concurrent: 1, waitingMax: 2 });
    const outcomes = await Promise.allSettled(Array.from({ length: 5 }, () => passwords.hash('correct horse')));
    expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'fulfilled', 'rejected', 'rejected']);
    expect((outcomes[3] as PromiseRejectedResult).reason.extensions).toEqual({
      code: 'OVERLOADED',
      retryAfterMs: 1_000,
      messageId: 'error.tooManyLogins',
      messageParameters: [],
    });
    expect(await passwords.hash('another horse')).toMatch(/^\$argon2id/);
  });
});
