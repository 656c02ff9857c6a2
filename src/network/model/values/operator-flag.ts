import { field } from '../../../events/fields.ts';

/** Marks an event or command as coming from an operator rather than from the account's owner. */
export interface OperatorFlag {
  readonly byOperator?: true;
}

/** The `byOperator` field of a command that only operators send. It is always true. */
export const operatorOnly = field.oneOf([true]).orElse(true);

/** Encodes the flag as an optional last field of a stored event. */
export function operatorField({ byOperator }: OperatorFlag): [] | [true] {
  return byOperator ? [true] : [];
}

export function isOperatorField(fields: readonly unknown[]): boolean {
  return fields.length === 0 || (fields.length === 1 && fields[0] === true);
}
