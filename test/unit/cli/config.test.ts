import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ConfigError, narrowEnvironment, readConfig, unknownVariables } from '../../../src/config/config.ts';
import { defaultPostsMemoryMb, defaultTimelineMemoryMb } from '../../../src/platform/machine-memory.ts';

describe('readConfig', () => {
  it('has a default for every setting', () => {
    expect(readConfig({}, {}, false)).toEqual({
      backendOnly: false,
      backupDays: 7,
      serverKeys: [],
      dataDirectory: resolve('data'),
      dataDirectoryGiven: false,
      siteKey: { directory: resolve('data') },
      pushServices: [],
      previewOrigins: [],
      federation: false,
      federationOrigins: [],
      federationBudgetMb: 256,
      remoteContentDays: 90,
      remoteMediaCacheMb: 1_024,
      internetAccess: ['push', 'previews', 'federation'],
      media: { folder: resolve('data', 'media') },
      roles: ['gateway', 'actors', 'projections'],
      logEngine: 'lmdb',
      stated: [],
      eventStoreDbUrl: undefined,
      natsFiles: {},
      host: '127.0.0.1',
      port: 8080,
      databaseUrl: undefined,
      natsUrl: undefined,
      space: undefined,
      logLevel: 'info',
      label: 'run',
      name: expect.stringMatching(/^[\w.-]+$/),
      operators: [],
      trustedProxies: [],
      origins: [],
      publicUrl: undefined,
      keepAliveMs: 72_000,
      stopDelayMs: 0,
      metricsPort: undefined,
      sources: [],
      keepDays: 30,
      timelineMemoryMb: defaultTimelineMemoryMb(),
      postsMemoryMb: defaultPostsMemoryMb(),
    });
  });

  it('logs only warnings on a terminal, and treats an empty variable as unset', () => {
    expect(readConfig({}, { STARLING_PORT: '', NATS_URL: '' }, true)).toMatchObject({ logLevel: 'warn', port: 8080, natsUrl: undefined });
  });

  it('ignores the STARLING_PORT that Kubernetes sets for a Service named starling', () => {
    expect(readConfig({}, { STARLING_PORT: 'tcp://10.0.0.11:8080' }, true).port).toBe(8080);
    expect(() => readConfig({ port: 'tcp://10.0.0.11:8080' }, {}, true)).toThrow('is not a port');
  });

  it('keeps the variables that a command uses, and lists the unused ones', () => {
    const environment = { STARLING_PORT: '1', DATABASE_URL: 'postgres:///x', STARLING_LOG: '', PATH: '/bin' };
    expect(narrowEnvironment(['port', 'log'], environment)).toEqual({
      environment: { STARLING_PORT: '1', STARLING_LOG: '', PATH: '/bin' },
      unused: ['DATABASE_URL'],
    });
  });

  it('detects unknown STARLING_ variables', () => {
    const wrong = { STARLING_DATABASE_URL: 'x', STARLING_TRUSTPROXY: '::1', STARLING_DATTA: 'x', STARLING_COLOUR: 'red' };
    const fromKubernetes = {
      STARLING_SERVICE_HOST: '10.0.0.11',
      STARLING_SERVICE_PORT_HTTP: '8080',
      STARLING_API_PORT: 'tcp://10.0.0.11:8080',
      STARLING_PORT_8080_TCP_ADDR: '10.0.0.11',
    };
    const right = { STARLING_DATA: 'x', STARLING_POSTGRES_BIN: '/bin', STARLING_EMPTY: '', DATABASE_URL: 'x', PATH: '/bin' };
    expect(unknownVariables({ ...right, ...fromKubernetes, ...wrong })).toEqual(Object.keys(wrong));
    expect(narrowEnvironment([], wrong).environment).toEqual({});
  });

  it('prefers a flag to the environment', () => {
    const environment = { STARLING_DATA: '/a', STARLING_PORT: '1', STARLING_HOST: '::1', STARLING_LOG_LEVEL: 'error' };
    expect(readConfig({ port: '0', data: '/b' }, environment, false)).toMatchObject({
      dataDirectory: '/b',
      port: 0,
      host: '::1',
      logLevel: 'error',
    });
  });

  it('reads the PostgreSQL and NATS URLs', () => {
    const config = readConfig(
      {},
      { DATABASE_URL: 'postgresql:///starling?host=/run/pg', NATS_URL: 'nats://a:4222, tls://me:secret@b' },
      false,
    );
    expect(config).toMatchObject({ databaseUrl: 'postgresql:///starling?host=/run/pg', natsUrl: ['nats://a:4222', 'tls://me:secret@b'] });
  });

  it('reads the trusted proxies', () => {
    expect(readConfig({}, { STARLING_TRUST_PROXY: '127.0.0.1, 10.0.0.0/8' }, false).trustedProxies).toEqual(['127.0.0.1', '10.0.0.0/8']);
    expect(readConfig({ trustProxy: '::1' }, { STARLING_TRUST_PROXY: '127.0.0.1' }, false).trustedProxies).toEqual(['::1']);
  });

  it('reads the allowed origins and the public URL', () => {
    const config = readConfig(
      { origins: 'https://app.example.org/, http://localhost:5173' },
      { STARLING_PUBLIC_URL: 'https://example.org/' },
    );
    expect(config).toMatchObject({
      origins: ['https://app.example.org', 'http://localhost:5173'],
      publicUrl: 'https://example.org',
    });
  });

  it.each([
    [{ origins: 'app.example.org' }, {}, '--origins: "app.example.org" is not a valid origin: use a URL without a path'],
    [{}, { STARLING_PUBLIC_URL: 'example.org' }, 'STARLING_PUBLIC_URL: "example.org" is not a valid site URL'],
    [{ stopDelay: '5s' }, {}, '--stop-delay: "5s" is not a number of seconds from 0 to 3600'],
    [{ trustProxy: 'true' }, {}, '--trust-proxy: "true" is neither an IP address nor a network such as 10.0.0.0/8'],
    [{}, { STARLING_TRUST_PROXY: '127.0.0.1,' }, 'STARLING_TRUST_PROXY: "" is neither an IP address nor a network'],
    [{ databaseConnections: '9' }, {}, '--database-connections: "9" is not a valid number of connections: use 10 or more'],
    [{}, { DATABASE_URL: 'postgres://me:secret@h/x?sslmode=on' }, 'DATABASE_URL: unknown sslmode "on": use one of disable, allow'],
    [{ port: 'http' }, {}, '--port: "http" is not a port: use a number from 1 to 65535, or 0 for any free port'],
    [{ port: '65536' }, {}, '--port: "65536" is not a port'],
    [{}, { STARLING_PORT: '-1' }, 'STARLING_PORT: "-1" is not a port'],
    [{ host: 'http://x/' }, {}, '--host: "http://x/" is not a host name or an IP address'],
    [{ logLevel: 'loud' }, {}, '--log-level: "loud" is not a log level: use one of debug, info, warn, error, silent'],
    [{ data: '' }, {}, '--data: expected a path'],
    [{ label: 'a\nb' }, {}, '--label: expected 1 to 100 printable characters'],
    [{ space: 'a.b' }, {}, '--space: "a.b" is not a valid space name'],
    [{}, { DATABASE_URL: 'mysql://root:secret@h/x' }, 'DATABASE_URL: expected a PostgreSQL URL'],
    [{}, { NATS_URL: 'nats://a,http://u:secret@h' }, 'NATS_URL: expected comma-separated NATS URLs'],
  ])('rejects %j %j, naming the setting without revealing a password', (flags, environment, message) => {
    const read = () => readConfig(flags, environment, false);
    expect(read).toThrow(ConfigError);
    expect(read).toThrow(message);
    expect(read).not.toThrow('secret');
  });
});

it('trims the values of environment variables, which may come from a file with Windows line endings', () => {
  expect(readConfig({}, { STARLING_PORT: '8081\r', STARLING_LABEL: 'north\r', STARLING_PUBLIC_URL: '\r' })).toMatchObject({
    port: 8081,
    label: 'north',
  });
});
