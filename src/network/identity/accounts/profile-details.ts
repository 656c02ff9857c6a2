import { isStorable } from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import type { ProfileField } from '../../model/user-row.ts';

/** Omitted properties are unchanged. `fields` replaces the whole list. */
export type ProfileDetails = { readonly fields?: readonly ProfileField[]; readonly bot?: boolean };

/** Returns only the details of a command or an event, or undefined if it changes none. */
export function profileDetailsOf({ fields, bot }: ProfileDetails): ProfileDetails | undefined {
  if (fields === undefined && bot === undefined) return undefined;
  return { ...(fields && { fields: fields.map(({ name, value }) => ({ name, value })) }), ...(bot !== undefined && { bot }) };
}

export function hasValidDetails(value: unknown): value is ProfileDetails {
  if (!isRecord(value)) return false;
  const { fields = [], bot = false } = value;
  return typeof bot === 'boolean' && Array.isArray(fields) && fields.every(isField);
}

function isField(field: unknown): boolean {
  return isRecord(field) && [field['name'], field['value']].every((text) => typeof text === 'string' && isStorable(text));
}
