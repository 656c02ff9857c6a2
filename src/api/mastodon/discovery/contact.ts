import { listVisibleStaff } from '../../../network/feeds/directory/service/staff.ts';
import { isShownAsMembersOnly } from '../../../network/instance/members-only/service.ts';
import type { Context } from '../../../network/model/context.ts';
import { toAccount, type Account } from '../entities/account.ts';

/** The operator with the oldest account. Anyone can read the instance document, so a members-only site names nobody. */
export async function loadContactAccount(context: Context): Promise<Account | null> {
  if (isShownAsMembersOnly(context)) return null;
  const [first] = await listVisibleStaff(context);
  return first && context.services.operators.named.includes(first.id) ? toAccount(first, context) : null;
}
