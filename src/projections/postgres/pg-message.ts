import type pg from 'pg';
import type { Write } from './database.ts';

/** About what a socket takes at once. While a server waits for the rest of a message it keeps its locks, and no time-out ends that. */
const messageLengthMax = 64 * 1024;

/** In their order. A long statement stands alone. */
export function inMessages(statements: readonly Write[]): Write[][] {
  const messages: Write[][] = [];
  let room = -1;
  for (const statement of statements) {
    const length = (statement.values ?? []).reduce((sum, value) => sum + (value?.length ?? 0), 0);
    if (length > room) {
      messages.push([]);
      room = messageLengthMax;
    }
    messages.at(-1)!.push(statement);
    room -= length;
  }
  return messages;
}

/**
 * Statements with a single Sync after them: one write and one answer, and after a failure the server skips the rest.
 * The pipeline of `pg` has a Sync after each, so statements behind a `begin` that failed would each commit by themselves.
 * Its members are those that `pg` asks of a query.
 */
export class Message implements pg.Submittable {
  readonly query_timeout: number;
  /** `pg` wraps it for the time-out. */
  callback: (failure?: Error) => void;
  readonly #statements: readonly Write[];
  #completed = 0;

  constructor(statements: readonly Write[], answerMs: number, callback: Message['callback']) {
    this.#statements = statements;
    this.query_timeout = answerMs;
    this.callback = callback;
  }

  // By these two `pg` notes which statement the server has just prepared.

  get name(): string | undefined {
    return this.#statements[this.#completed]?.name;
  }

  get text(): string | undefined {
    return this.#statements[this.#completed]?.text;
  }

  submit(connection: pg.Connection): void {
    const { parsedStatements } = connection as pg.Connection & { readonly parsedStatements: Readonly<Record<string, string>> };
    const parsed = new Map<string, string>();
    connection.stream.cork();
    for (const { name = '', text, values = [] } of this.#statements) {
      if (name === '' || (parsed.get(name) ?? parsedStatements[name]) !== text) connection.parse({ name, text, types: [] }, true);
      parsed.set(name, text);
      connection.bind({ statement: name, values: [...values] }, true);
      connection.execute(null, true);
    }
    connection.sync();
    connection.stream.uncork();
  }

  handleDataRow(): void {
    // Nobody reads them.
  }

  handleCommandComplete(): void {
    this.#completed += 1;
  }

  handleError(failure: Error): void {
    this.callback(failure);
  }

  handleReadyForQuery(): void {
    this.callback();
  }
}
