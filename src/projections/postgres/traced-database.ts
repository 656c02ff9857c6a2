import { activeSpan, inSpan } from '../../platform/tracing/active-span.ts';
import type { Span, Tracer } from '../../platform/tracing/tracer.ts';
import type { Database, Queryable, Statement } from './database.ts';

/** Records a span for each statement and transaction of a request, including the wait for a connection. */
export function traceDatabase(database: Database, tracer: Tracer | undefined): Database {
  if (tracer === undefined) return database;
  return {
    ...database,
    ...traceQueries(database),
    transaction: (options, work) =>
      inSpan(activeSpan()?.startChild('transaction'), () => database.transaction(options, (db) => work(traceQueries(db)))),
  };
}

function traceQueries(db: Queryable): Queryable {
  return {
    ...db,
    query<Row extends object>(statement: Statement) {
      const parent = activeSpan();
      if (parent === undefined) return db.query<Row>(statement);
      const summary = summarize(statement);
      const attributes = { 'db.system.name': 'postgresql', 'db.query.summary': summary };
      return inSpan(parent.startChild(summary, { kind: 'client', attributes }), () => db.query<Row>(statement), recordRows);
    },
  };
}

function recordRows(span: Span, rows: readonly object[]): void {
  span.set({ 'db.response.returned_rows': rows.length });
}

/**
 * Returns the statement's verb with its name, or else with its first table. An extension may put user input in its SQL, so everything from
 * the first literal or comment onward is ignored.
 */
export function summarize({ name, text }: Statement): string {
  const [start = ''] = text.split(/['"]|\$(?!\d)|--|\/\*/, 1);
  const verb = /\b(?:select|insert|update|delete)\b/i.exec(start)?.[0].toUpperCase() ?? 'SQL';
  const target = name ?? /\b(?:from|into|update)\s+([a-z_][\w.]*)/i.exec(start)?.[1];
  return target === undefined ? verb : `${verb} ${target}`;
}
