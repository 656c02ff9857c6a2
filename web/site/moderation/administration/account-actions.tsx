import { useState } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { showToast } from '../../../ui/toast.tsx';
import { mutate, mutateOnce } from '../../model/mutate.ts';
import { withReauthentication } from '../../identity/accounts/reauthentication.tsx';
import { copyToClipboard } from '../../components/clipboard.ts';
import type { Reload } from '../../components/query.tsx';
import { Handle } from '../evidence/text.tsx';
import type { ModeratedUser } from '../evidence/fragments.generated.ts';
import { setModeratorMutation, giveResetLinkMutation } from './operations.generated.ts';
import { RenameDialog } from './handles.tsx';

interface AccountActionsProps {
  readonly userId: string;
  readonly person: ModeratedUser;
  readonly isOperator: boolean;
  readonly reload: Reload;
  readonly onRenamed: () => void;
}

export function AccountActions({ userId, person, isOperator, reload, onRenamed }: AccountActionsProps) {
  const { handle, role, suspended } = person;
  const [link, setLink] = useState<string>();
  const [isRenaming, setRenaming] = useState(false);
  const createLink = async () => {
    const created = await withReauthentication(() => mutateOnce(giveResetLinkMutation, { input: { handle: userId } }));
    setLink(created?.url ?? undefined);
    await reload();
  };
  const setRole = () =>
    mutate(setModeratorMutation, { handle: userId, moderator: role === null }).then(reload, (error: Error) => showToast(error.message));
  return (
    <div class="mod-row mod-foot">
      {role === null && !suspended && (
        <button class="button" type="button" onClick={() => setLink('')}>
          {t('moderation.createResetLink')}
        </button>
      )}
      {isOperator && role !== 'OPERATOR' && (
        <button class="button" type="button" onClick={() => void setRole()}>
          {role ? t('moderation.revokeRole') : t('moderation.grantRole')}
        </button>
      )}
      {isOperator && (
        <button class="button" type="button" onClick={() => setRenaming(true)}>
          {t('handles.change')}
        </button>
      )}
      {isRenaming && <RenameDialog user={userId} current={handle} onRenamed={onRenamed} onClose={() => setRenaming(false)} />}
      {link !== undefined && (
        <Dialog title={t('moderation.resetLink')} onClose={() => setLink(undefined)}>
          <Form
            submit={link ? t('common.copyLink') : t('moderation.createLink')}
            onSubmit={() => (link ? copyToClipboard(link) : createLink())}
          >
            <p>
              {rich('moderation.resetLinkHint', {
                name: <Handle of={handle} />,
              })}
            </p>
            {link && (
              <output class="mod-quote mod-link" dir="ltr">
                {link}
              </output>
            )}
          </Form>
        </Dialog>
      )}
    </div>
  );
}
