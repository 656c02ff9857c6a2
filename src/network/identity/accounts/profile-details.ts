import { isStorable } from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import type { ProfileField } from '../../model/rows/user-row.ts';
import { isDataJson, type DataJson } from '../../model/values/data.ts';

/** Omitted properties are unchanged. `fields` replaces the whole list. Only the product's server writes `data`, and null removes it. */
export type ProfileDetails = { readonly fields?: readonly ProfileField[]; readonly bot?: boolean; readonly data?: DataJson | null };

/** Returns only the details of a command or an event, or undefined if it changes none. */
export function profileDetailsOf({ fields, bot, data }: ProfileDetails): ProfileDetails | undefined {
  if (fields === undefined && bot === undefined && data === undefined) return undefined;
  return {
    ...(fields && { fields: fields.map(({ name, value }) => ({ name, value })) }),
    ...(bot !== undefined && { bot }),
    ...(data !== undefined && { data }),
  };
}

export function hasValidDetails(value: unknown): value is ProfileDetails {
  if (!isRecord(value)) return false;
  const { fields = [], bot = false, data = null } = value;
  return (data === null || isDataJson(data)) && typeof bot === 'boolean' && Array.isArray(fields) && fields.every(isField);
}

function isField(field: unknown): boolean {
  return isRecord(field) && [field['name'], field['value']].every((text) => typeof text === 'string' && isStorable(text));
}
