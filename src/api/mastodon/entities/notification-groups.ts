import type { Context } from '../../../network/model/context.ts';
import type { Group } from '../notifications/groups.ts';
import { awaitNonNull } from '../pagination.ts';
import { toAccount, type Account } from './account.ts';
import { toAnyNotification } from './notification.ts';

interface Options {
  readonly isPaginated?: boolean;
  /** Only the newest account of each group is sent in full. */
  readonly hasPartialAccounts?: boolean;
}

/** Returns JSON, because iOS apps require `most_recent_notification_id` as a number, and it has too many digits for a JavaScript number. */
export async function groupsToJson(
  groups: readonly Group[],
  context: Context,
  { isPaginated, hasPartialAccounts }: Options = {},
): Promise<string> {
  const loaded = await awaitNonNull(groups.map((group) => load(group, context)));
  const samples = uniqueById(loaded.flatMap(({ sample }) => sample));
  const accounts = hasPartialAccounts ? uniqueById(loaded.map(({ newest }) => newest.account)) : samples;
  const fullIds = new Set(accounts.map(({ id }) => id));
  const referenced = {
    accounts,
    ...(hasPartialAccounts && { partial_accounts: samples.filter(({ id }) => !fullIds.has(id)).map(toPartialAccount) }),
    statuses: uniqueById(loaded.flatMap(({ newest }): { id: string }[] => (newest.status ? [newest.status] : []))),
  };
  const serialized = loaded.map(({ key, count, newest, sample }) => {
    const fields = {
      group_key: key,
      type: newest.type,
      notifications_count: count,
      sample_account_ids: sample.map(({ id }) => id),
      status_id: newest.status?.id,
      ...(isPaginated && {
        page_min_id: newest.id,
        page_max_id: newest.id,
        latest_page_notification_at: newest.created_at,
      }),
    };
    return `{"most_recent_notification_id":${newest.id},${JSON.stringify(fields).slice(1)}`;
  });
  return `{"notification_groups":[${serialized.join()}],${JSON.stringify(referenced).slice(1)}`;
}

async function load(group: Group, context: Context) {
  const [newest, sample] = await Promise.all([
    toAnyNotification(group.latest, context),
    Promise.all(group.actors.map((user) => toAccount(user, context))),
  ]);
  return newest && { ...group, newest, sample };
}

function toPartialAccount({ id, acct, url, avatar, avatar_static, locked, bot }: Account) {
  return { id, acct, url, avatar, avatar_static, locked, bot };
}

function uniqueById<Entity extends { readonly id: string }>(entities: readonly Entity[]): Entity[] {
  return [...new Map(entities.map((entity) => [entity.id, entity])).values()];
}
