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
  readonly children?: ComponentChildren;
}

/** The page header. It also sets the document title. */
export function PageHeader({ title, hasBack = false, children }: PageHeaderProps) {
  useTitle(title);
  return (
    <header class="head">
      {hasBack && (
        <button class="round-button" type="button" aria-label={t('common.back')} onClick={goBack}>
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
