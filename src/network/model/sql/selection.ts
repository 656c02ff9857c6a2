/** An expression in a SELECT list. `Value` is the type that the driver returns for it; a `bigint` arrives as a string. */
export interface Column<Value> {
  readonly sql: string;
  /** Never set. It only carries the type. */
  readonly value?: Value;
}

export const column = <Value>(sql: string): Column<Value> => ({ sql });

/** The SELECT list for columns by their aliases. */
export function selectList(columns: Readonly<Record<string, Column<unknown>>>): string {
  return Object.entries(columns)
    .map(([alias, { sql }]) => `${sql} as ${alias}`)
    .join(', ');
}

/** A row that such a list returns. */
export type Selected<Columns> = { readonly [Alias in keyof Columns]: Columns[Alias] extends Column<infer Value> ? Value : never };

/** `row satisfies Complete<typeof row, Type>` fails to compile if `row` never sets one of the fields of `Type`, even an optional one. */
export type Complete<Row, Type> = keyof Type extends keyof Row ? Row : { readonly missing: Exclude<keyof Type, keyof Row> };
