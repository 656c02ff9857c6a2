import type { ComponentChildren } from 'preact';
import { t } from '../../../base/texts.ts';
import { showDialog } from '../../../ui/show-dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { useTitle } from '../../components/page-header.tsx';
import { copyToClipboard } from '../../components/clipboard.ts';
import './login.css';
import './login-methods.css';

/** A button that displays the error if its action fails. */
export function ActionButton({ text, run }: { readonly text: string; readonly run: () => Promise<unknown> }) {
  return (
    <Form submit={text} kind="" onSubmit={async () => void (await run())}>
      {null}
    </Form>
  );
}

/** A page with the layout of the login page. */
export function LoginPage({ title, children }: { readonly title: string; readonly children: ComponentChildren }) {
  useTitle(title);
  return (
    <div class="login-page">
      <div>
        <h1>{title}</h1>
        {children}
      </div>
    </div>
  );
}

export function CopyableSecret({ text }: { readonly text: string }) {
  return (
    <div class="secret">
      <code dir="ltr" translate={false}>
        {text}
      </code>
      <button class="button small" type="button" onClick={() => void copyToClipboard(text)}>
        {t('common.copy')}
      </button>
    </div>
  );
}

/** Opens a dialog with the layout of the login options. */
export function showLoginDialog(title: string, renderContent: (done: () => void) => ComponentChildren): Promise<boolean> {
  return showDialog(title, (done) => <div class="login-options">{renderContent(done)}</div>);
}
