import type { UserId } from '../../events/ids.ts';

/** Users whom many follow. Everybody else has `others` followers at the most. */
export interface MostFollowed {
  readonly ids: readonly UserId[];
  readonly others: number;
}

/** The first `count`, or a few less. Undefined where they are not known. */
export type FindMostFollowed = (count: number) => Promise<MostFollowed | undefined>;
