import type { NetworkServices } from '../../model/context.ts';

/** False without `--federation`, and while the site is members-only, which can change at any time. */
export const isSiteFederating = ({ fediverse, membersOnly }: NetworkServices): boolean => fediverse !== undefined && !membersOnly.isOn;
