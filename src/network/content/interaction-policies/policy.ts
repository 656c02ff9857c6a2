import { isId } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { isRecord } from '../../../platform/json.ts';

export const interactions = ['reply', 'repost', 'like'] as const;
export type Interaction = (typeof interactions)[number];

/** What the author of a remote post permits. An interaction without a rule is open to everyone who can see the post. */
export type InteractionPolicy = { readonly [Name in Interaction]?: InteractionRule };

/** The post's author needs no permission. Neither do the replies of the users whom the post mentions or replies to. */
export interface InteractionRule {
  readonly allowed: readonly UserId[];
  /** Those who need an approval from the author's server, which may or may not ask the author. */
  readonly onRequest: readonly (UserId | 'everybody' | 'followers' | 'following')[];
}

const isIdList = (value: unknown): boolean => Array.isArray(value) && value.every(isId);

export function isInteractionPolicy(value: unknown): value is InteractionPolicy {
  return (
    isRecord(value) && Object.values(value).every((rule) => isRecord(rule) && isIdList(rule['allowed']) && isIdList(rule['onRequest']))
  );
}
