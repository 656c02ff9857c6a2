import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { mutate } from '../../model/mutate.ts';
import { Query } from '../../components/query.tsx';
import { listsVersion } from './editing.tsx';
import { setListReplyPolicyMutation, listReplyPolicyQuery, type ListReplyPolicy } from './operations.generated.ts';

/** Reads the policy when it opens, because an app may have changed it since the list was loaded. */
export function ReplyPolicyDialog({ id, onClose }: { readonly id: string; readonly onClose: () => void }) {
  const labels: Record<ListReplyPolicy, string> = {
    FOLLOWED: t('lists.repliesToFollowed'),
    LIST: t('lists.repliesToMembers'),
    NONE: t('lists.repliesToNobody'),
  };
  const save = async ({ replyPolicy }: FormValues) => {
    await mutate(setListReplyPolicyMutation, { id, replyPolicy: replyPolicy as keyof typeof labels });
    listsVersion.value += 1;
    onClose();
  };
  return (
    <Dialog title={t('lists.replies')} onClose={onClose}>
      <Query query={listReplyPolicyQuery} variables={{ id }}>
        {({ list }) => (
          <Form submit={t('common.save')} onSubmit={save}>
            <label class="field">
              <span>{t('lists.showRepliesTo')}</span>
              <select class="input" name="replyPolicy">
                {Object.entries(labels).map(([policy, label]) => (
                  <option key={policy} value={policy} selected={policy === list?.replyPolicy}>
                    {label}
                  </option>
                ))}
              </select>
            </label>
          </Form>
        )}
      </Query>
    </Dialog>
  );
}
