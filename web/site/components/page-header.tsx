import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Icon } from '../../ui/icon.tsx';
import { site } from '../../base/site.ts';
import { unread, unreadMessages, unreadNotices } from '../model/unread.ts';
import { goBack } from '../navigation/router.ts';

interface PageHeaderProps {
  readonly title: string;
  readonly hasBack?: boolean;
  /** Where Back leads if the user opened this page directly. */
  readonly parentPath?: string;
  readonly children?: ComponentChildren;
}

/** The page header. It also sets the document title. */
export function PageHeader({ title, hasBack = false, parentPath, children }: PageHeaderProps) {
  useTitle(title);
  return (
    <header class="head">
      {hasBack && (
        <button class="round-button" type="button" aria-label={t('common.back')} onClick={() => goBack(parentPath)}>
          <Icon name="back" />
        </button>
      )}
      <h1 dir="auto">{title}</h1>
      {children}
    </header>
  );
}

export function useTitle(title: string): void {
  const count = unread.value + unreadNotices.value + unreadMessages();
  useEffect(() => {
    document.title = `${count > 0 ? `(${count}) ` : ''}${title === '' ? '' : `${title} · `}${site.name}`;
  }, [title, count, site.name]);
}
