import { listVisibleStaff } from '../../../network/feeds/directory/service/staff.ts';
import type { Context } from '../../../network/model/context.ts';
import { toAccount } from '../entities/account.ts';
import type { Account } from '../entities/account.ts';

/** The operator with the oldest account. */
export async function loadContactAccount(context: Context): Promise<Account | null> {
  const [first] = await listVisibleStaff(context);
  return first && context.services.operators.named.includes(first.id) ? toAccount(first, context) : null;
}
