import { afterEach, expect, test, vi } from 'vitest';
import { startRedisServer } from '../../bench/peers/redis-server.ts';
import { tempDir } from '../support/temp-dir.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

test('the benchmark explains how to install a missing redis-server', async () => {
  vi.stubEnv('PATH', '');
  await expect(startRedisServer(await tempDir('no-redis'))).rejects.toThrow('apt-get install redis-server');
});
