import pg from 'pg';

/** How often each statement was sent. A statement without a name is listed by the start of its text. */
export type StatementCounts = Readonly<Record<'requests' | 'projections', Readonly<Record<string, number>>>>;

export interface CountedRequests {
  readonly sent: number;
  readonly counts: StatementCounts;
}

/** Every transaction of a projection contains this statement. */
const projectionStatement = 'advance checkpoint';
const labelLengthMax = 40;

/** The methods of `pg` that write to the wire. Its type declarations describe them differently. */
interface Wire {
  query(text: string): void;
  parse(message: { name?: string; text: string }): void;
  bind(message: { statement?: string }): void;
}

let finish: (() => StatementCounts) | undefined;

/** The calls with which a server's process counts the statements that it sends to PostgreSQL. At other times, `pg` runs unmodified. */
export const statementCalls = {
  startCounting: (): void => void (finish = countStatements()),
  stopCounting: (): StatementCounts => finish!(),
};

/** Counts on the wire, because one call of `Client.query` can send a batch of statements. */
function countStatements(): () => StatementCounts {
  const wire = pg.Connection.prototype as unknown as Wire;
  const { query, parse, bind } = wire;
  const unnamed = new Map<Wire, string>();
  /** Each element is a transaction, or a statement outside one. */
  const groups: string[][] = [];
  const open = new Map<Wire, string[]>();

  function record(connection: Wire, nameOrText: string): void {
    const label = nameOrText.trim().replaceAll(/\s+/g, ' ').slice(0, labelLengthMax);
    const group = open.get(connection) ?? [];
    if (group.push(label) === 1) groups.push(group);
    if (/^begin\b/.test(label)) open.set(connection, group);
    if (label === 'commit' || label === 'rollback') open.delete(connection);
  }
  wire.query = function (text) {
    record(this, text);
    query.call(this, text);
  };
  wire.parse = function (message) {
    if (!message.name) unnamed.set(this, message.text);
    parse.call(this, message);
  };
  wire.bind = function (message) {
    record(this, message.statement || (unnamed.get(this) ?? ''));
    bind.call(this, message);
  };

  return () => {
    Object.assign(wire, { query, parse, bind });
    const counts: Record<keyof StatementCounts, Record<string, number>> = { requests: {}, projections: {} };
    for (const group of groups) {
      const byLabel = counts[group.includes(projectionStatement) ? 'projections' : 'requests'];
      for (const label of group) byLabel[label] = (byLabel[label] ?? 0) + 1;
    }
    return counts;
  };
}
