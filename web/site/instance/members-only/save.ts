import { isMembersOnly } from '../../../base/site.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { setMembersOnlyMutation } from './operations.generated.ts';

export async function saveMembersOnly(enabled: boolean): Promise<void> {
  await mutateOnce(setMembersOnlyMutation, { enabled });
  isMembersOnly.value = enabled;
}
