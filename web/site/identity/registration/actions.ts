import { say } from '../../../ui/toast.tsx';
import { send } from '../../model/mutate.ts';

const mutation = (name: string, argument: string, type: string) => (value: unknown) =>
  send(`mutation ($value: ${type}!) { result: ${name}(${argument}: $value) { userErrors { code message } } }`, { value });
export const setJoining = mutation('setJoining', 'way', 'Joining');
export const createInvitation = mutation('createInvitation', 'input', 'CreateInvitationInput');
export const endInvitation = mutation('endInvitation', 'code', 'String');
export const approve = mutation('approveApplication', 'id', 'ID');
export const refuse = mutation('refuseApplication', 'id', 'ID');
export const refuseMany = mutation('refuseApplications', 'ids', '[ID!]');

/** The lists are read again after a refusal too: another moderator may have been faster. */
export function tell(change: Promise<unknown>, success: string, onChange: () => void): void {
  void change
    .then(
      () => say(success),
      (error: Error) => say(error.message),
    )
    .then(onChange);
}
