import type { UserId } from '../../../events/ids.ts';
import type { Context } from '../../model/context.ts';
import type { UserRow } from '../../model/rows.ts';

export interface Members {
  readonly available: readonly UserRow[];
  /** Suspended and deleted accounts. They receive no messages, but clients must show that the conversation includes them. */
  readonly unavailableIds: readonly UserId[];
}

export async function loadMembers(ids: readonly UserId[], { loaders }: Context): Promise<Members> {
  const users = await Promise.all(ids.map((id) => loaders.users.load(id)));
  return { available: users.filter((user) => user !== null), unavailableIds: ids.filter((_, at) => users[at] === null) };
}
