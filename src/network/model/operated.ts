/** On an event that users cause too: this time it was an operator. */
export interface Operated {
  readonly byOperator?: true;
}

/** The mark as the last field of an event, which is absent for what a user did. */
export function operatorField({ byOperator }: Operated): [] | [true] {
  return byOperator ? [true] : [];
}

export function isOperatorField(fields: readonly unknown[]): boolean {
  return fields.length === 0 || (fields.length === 1 && fields[0] === true);
}

export function parseOperated(body: Readonly<Record<string, unknown>>): Operated {
  return body['byOperator'] === true ? { byOperator: true } : {};
}

/** For commands that only users could send at first. */
export function formatOfOperators({ byOperator }: Operated): number | undefined {
  return byOperator ? 5 : undefined;
}
