import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../../base/api.ts';
import { isMember } from '../membership.ts';
import { channelRolesQuery, type ChannelRolesQuery } from './operations.generated.ts';

type Roles = NonNullable<ChannelRolesQuery['channel']>;

export type UserRole = Roles['rolesOf'][number];

/** The server's limit, which is also the number of mentions that it recognizes in a post. */
const usersMax = 50;

export const isMemberRole = ({ role }: UserRole): boolean => isMember({ viewerRole: role });

/** Returns null if the roles are unknown. They are only advice, so errors are ignored. */
export async function findRoles(id: string, handles: readonly string[], signal: AbortSignal): Promise<Roles | null> {
  return (await execute(channelRolesQuery, { id, users: handles.slice(0, usersMax) }, signal).catch(() => undefined))?.channel ?? null;
}

/** The users' roles in a channel, `delayMs` after the last change of `handles`. Call `reload` after changing a role. */
export function useRoles(channelId: string, handles: readonly string[], delayMs: number) {
  const [found, setFound] = useState<Roles & { readonly channelId: string }>();
  const [reloads, setReloads] = useState(0);
  useEffect(() => {
    if (handles.length === 0) return undefined;
    const request = new AbortController();
    const timer = setTimeout(async () => {
      const roles = await findRoles(channelId, handles, request.signal);
      if (roles && !request.signal.aborted) setFound({ ...roles, channelId });
    }, delayMs);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [channelId, handles.join(), reloads]);
  const current = found?.channelId === channelId ? found : undefined;
  return {
    roles: current?.rolesOf.filter(({ user }) => handles.includes(user.handle)) ?? [],
    isManager: current?.viewerRole === 'MANAGER',
    reload: () => setReloads((count) => count + 1),
  };
}
