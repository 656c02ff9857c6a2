import { isStorable } from '../../../actors/decider.ts';
import type { DefaultChosen } from './events.ts';

/** One posting default. Names and values are those of the unrecorded rows in `app_notes`, and of the Mastodon API. */
export type Setting =
  | { readonly name: 'privacy' | 'privacy when locked'; readonly value: Privacy }
  | { readonly name: 'sensitive'; readonly value: boolean }
  | { readonly name: 'language'; readonly value: string | null };

export type Privacy = 'public' | 'unlisted' | 'private';

export const privacyName = (isLocked: boolean) => (isLocked ? 'privacy when locked' : 'privacy');

/** An unknown visibility means the narrowest audience. */
export function parseSetting({ name, value }: Readonly<Record<string, unknown>>): Setting | undefined {
  if (name === 'privacy' || name === 'privacy when locked')
    return { name, value: value === 'public' || value === 'unlisted' ? value : 'private' };
  if (name === 'sensitive' && typeof value === 'boolean') return { name, value };
  if (name === 'language' && (value === null || (typeof value === 'string' && isStorable(value)))) return { name, value };
  return undefined;
}

export function toEvent({ name, value }: Setting): DefaultChosen {
  if (name === 'sensitive') return { type: 'DefaultSensitivityChosen', sensitive: value };
  if (name === 'language') return { type: 'DefaultLanguageChosen', language: value ?? '' };
  return { type: 'DefaultVisibilityChosen', visibility: value === 'private' ? 'followers' : value, whileLocked: name !== 'privacy' };
}

export function toSetting(event: DefaultChosen): Setting {
  if (event.type === 'DefaultSensitivityChosen') return { name: 'sensitive', value: event.sensitive };
  if (event.type === 'DefaultLanguageChosen') return { name: 'language', value: event.language || null };
  return { name: privacyName(event.whileLocked), value: event.visibility === 'followers' ? 'private' : event.visibility };
}

/** Uses one handler for all three events. */
export function onDefaultChosen<Handler>(handler: Handler): Record<DefaultChosen['type'], Handler> {
  return { DefaultVisibilityChosen: handler, DefaultSensitivityChosen: handler, DefaultLanguageChosen: handler };
}
