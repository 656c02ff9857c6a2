// The address of a PostgreSQL (DATABASE_URL), as psql takes it: https://www.postgresql.org/docs/current/libpq-connect.html#LIBPQ-CONNSTRING

/** A PostgreSQL, by URL (`DATABASE_URL`) or by the folder of its Unix socket. */
export type DatabaseTarget = { readonly url: string } | { readonly host: string; readonly user: string; readonly database: string };

const tlsModes = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'] as const;
export type TlsMode = (typeof tlsModes)[number];

export interface DatabaseAddress {
  /** Tried in this order. Undefined: what the driver takes by default. */
  readonly hosts: readonly { readonly host: string | undefined; readonly port: number | undefined }[];
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly database: string | undefined;
  readonly tls: {
    readonly mode: TlsMode;
    /** Paths of files. `system` as the root certificate: the authorities that Node knows. */
    readonly rootCertificate: string | undefined;
    readonly certificate: string | undefined;
    readonly key: string | undefined;
    /** Without asking the server first (`sslnegotiation`). */
    readonly direct: boolean;
  };
  readonly applicationName: string | undefined;
  /** What the server shall set when a connection begins, as `-c NAME=VALUE`. */
  readonly options: string | undefined;
}

// A password may hold any character: the shortest one counts that leaves a sound address behind it.
const host = String.raw`(?:\[[^\]/?#]*\]|[^\s:,@/?#[\]]*)(?::\d*)?`;
const form = new RegExp(
  String.raw`^postgres(?:ql)?://(?:(.*?)@)??(${host}(?:,${host})*)(?:/([^@/?#]*))?(?:\?((?:[^=&?#]+=[^&#]*&?)*))?$`,
  's',
);

/** @throws {Error} that does not repeat the address, since it may have a password. */
export function parseDatabaseAddress(text: string): DatabaseAddress {
  const [, credentials, hosts, database, query = ''] = form.exec(text) ?? [];
  if (hosts === undefined) {
    throw new Error('not the address of a PostgreSQL: postgresql://USER:PASSWORD@HOST:PORT/DATABASE is the form');
  }
  const parameters = new URLSearchParams(query);
  const parameter = (name: string) => parameters.get(name) || undefined;
  const colon = credentials?.indexOf(':') ?? -1;
  const [user, password] = colon < 0 ? [credentials, undefined] : [credentials!.slice(0, colon), credentials!.slice(colon + 1)];
  return {
    hosts: parseHosts(hosts, parameter('host'), parameter('port')),
    user: parameter('user') ?? decode(user),
    password: parameter('password') ?? decode(password),
    database: parameter('dbname') ?? decode(database),
    tls: {
      mode: parseTlsMode(parameter),
      rootCertificate: parameter('sslrootcert'),
      certificate: parameter('sslcert'),
      key: parameter('sslkey'),
      direct: parameter('sslnegotiation') === 'direct',
    },
    applicationName: parameter('application_name'),
    options: parameter('options'),
  };
}

/** The parameters `host` and `port` go before what stands in the address itself. */
function parseHosts(text: string, hostParameter: string | undefined, portParameter: string | undefined): DatabaseAddress['hosts'] {
  const named = text.split(',').map((entry) => /^(?:\[(.*)\]|([^:]*))(?::(\d*))?$/s.exec(entry)!);
  const names = hostParameter?.split(',') ?? named.map(([, ip, name]) => ip ?? decode(name));
  const ports = portParameter?.split(',') ?? named.map(([, , , port]) => port);
  return names.map((name, index) => {
    const port = ports.length === 1 ? ports[0] : ports[index];
    if (port && !(Number(port) >= 1 && Number(port) <= 65_535)) throw new Error('its port is none: 1 to 65535 are');
    return { host: name || undefined, port: port ? Number(port) : undefined };
  });
}

function parseTlsMode(parameter: (name: string) => string | undefined): TlsMode {
  const text = parameter('sslmode');
  if (text === undefined) {
    // Ways to say it that drivers for Node and Java have.
    const ssl = parameter('ssl');
    if (ssl === 'no-verify') return 'require';
    if (ssl === 'false' || ssl === '0') return 'disable';
    if (ssl !== undefined || parameter('sslrootcert') !== undefined || parameter('sslcert') !== undefined) return 'verify-full';
    return parameter('sslnegotiation') === 'direct' ? 'require' : 'allow';
  }
  if (text === 'no-verify') return 'require';
  const mode = tlsModes.find((each) => each === text);
  if (mode === undefined) throw new Error(`sslmode "${text}" is not known: ${tlsModes.join(', ')} are`);
  return mode;
}

/** A % that begins no code is one. */
function decode(text: string | undefined): string | undefined {
  if (!text) return undefined;
  return text.replace(/(?:%[0-9a-f]{2})+/gi, (codes) => {
    try {
      return decodeURIComponent(codes);
    } catch {
      return codes;
    }
  });
}

/**
 * The address, completed by the variables of PostgreSQL's own tools where it leaves something open. The driver reads PGUSER, PGPASSWORD and
 * PGDATABASE itself. The others mean something else to it, or nothing.
 */
export function completeDatabaseAddress(address: string, environment: Readonly<Record<string, string | undefined>>): string {
  const { hosts, tls } = parseDatabaseAddress(address);
  const added = new URLSearchParams();
  const add = (parameter: string, variable: string, isOpen: boolean) => {
    if (isOpen && environment[variable]) added.set(parameter, environment[variable]);
  };
  add(
    'host',
    'PGHOST',
    hosts.every((each) => each.host === undefined),
  );
  add(
    'port',
    'PGPORT',
    hosts.every(({ port }) => port === undefined),
  );
  add('sslmode', 'PGSSLMODE', tls.mode === 'allow');
  if (tls.mode !== 'allow' || added.has('sslmode')) {
    add('sslrootcert', 'PGSSLROOTCERT', tls.rootCertificate === undefined);
    add('sslcert', 'PGSSLCERT', tls.certificate === undefined);
    add('sslkey', 'PGSSLKEY', tls.key === undefined);
  }
  if (added.size === 0) return address;
  const hasQuery = form.exec(address)?.[4] !== undefined;
  return `${address}${hasQuery ? '&' : '?'}${added.toString()}`;
}
