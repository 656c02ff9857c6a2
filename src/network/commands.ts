import { checkAccountStatus } from './identity/accounts/commands.ts';
import { enforceRateLimits } from './instance/rate-limits/commands.ts';
import { createDecider, type ActorState } from '../actors/decider.ts';
import { features } from './registry.ts';
import type { DeclaredConcern } from './model/feature.ts';

const concerns = features.flatMap(({ commands = [] }) => commands);

/** Contains only what is needed to decide commands. It has no names, post text or password hashes. */
export type UserState = ActorState & UnionToIntersection<DeclaredConcern['initial']>;
type UnionToIntersection<Union> = (Union extends unknown ? (each: Union) => void : never) extends (all: infer All) => void ? All : never;

export const decider = createDecider<UserState>(concerns.map(enforceRateLimits), checkAccountStatus);
