import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { t } from '../../base/texts.ts';
import { Icon } from '../../ui/icon.tsx';
import { site } from '../../base/site.ts';
import { siteUrl } from '../../base/urls.ts';
import { unread, unreadMessages, unreadNotices } from '../model/unread.ts';
import { viewer } from '../model/viewer.ts';
import { goBack } from '../navigation/router.ts';
import { Brand } from './brand.tsx';
import { isPhone } from './screen.ts';

interface PageHeaderProps {
  readonly title: string;
  /** Replaces `title` in the browser's tab. */
  readonly documentTitle?: string | undefined;
  /** The page is in a phone's navigation bar, which names it. The header then shows the site's logo and name instead. */
  readonly isMain?: boolean;
  /** A main page then shows its title beside the logo, instead of the site's name. */
  readonly keepsTitle?: boolean;
  readonly hasBack?: boolean;
  /** Where Back leads if the user opened this page directly. */
  readonly parentPath?: string;
  readonly children?: ComponentChildren;
}

/** The page header. It also sets the document title. */
export function PageHeader({
  title,
  documentTitle = title,
  isMain = false,
  keepsTitle = false,
  hasBack = false,
  parentPath,
  children,
}: PageHeaderProps) {
  useTitle(documentTitle);
  const showsBrand = isMain && isPhone.value && viewer.value !== null;
  return (
    <header class="head">
      {hasBack && (
        <button class="round-button" type="button" aria-label={t('common.back')} onClick={() => goBack(parentPath)}>
          <Icon name="back" />
        </button>
      )}
      {showsBrand && <Brand hidesName={keepsTitle} />}
      <h1 dir="auto" class={showsBrand && !keepsTitle ? 'visually-hidden' : undefined}>
        {title}
      </h1>
      {children ??
        (showsBrand && (
          <a class="round-button head-search" href={siteUrl('/search')} aria-label={t('search.title')}>
            <Icon name="search" />
          </a>
        ))}
    </header>
  );
}

export function useTitle(title: string): void {
  const count = unread.value + unreadNotices.value + unreadMessages();
  useEffect(() => {
    document.title = `${count > 0 ? `(${count}) ` : ''}${title === '' ? '' : `${title} · `}${site.name}`;
  }, [title, count, site.name]);
}
