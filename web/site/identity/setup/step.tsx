import type { ComponentChildren } from 'preact';
import { site } from '../../../base/site.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { useTitle } from '../../components/page-header.tsx';
import type { StepName } from './progress.ts';

interface StepProps {
  readonly number: number;
  readonly title: string;
  readonly hint?: string;
  readonly previous?: StepName;
  readonly children: ComponentChildren;
}

/** With `--backend-only`, nobody can sign up or read anonymously, so setup ends after the name. */
const total = site.isBackendOnly ? 2 : 4;

export function Step({ number, title, hint, previous, children }: StepProps) {
  useTitle(title);
  return (
    <>
      <header>
        <div class="setup-progress">
          {Array.from({ length: total }, (_, index) => (
            <span key={index} class={index < number ? 'reached' : undefined} />
          ))}
        </div>
        <small>{t('setup.progress', { step: number, total })}</small>
        <h1>{title}</h1>
        {hint && <p>{hint}</p>}
      </header>
      {children}
      {previous && (
        <p class="setup-aside">
          <a href={siteUrl(`/setup?step=${previous}`)}>{t('common.back')}</a>
        </p>
      )}
    </>
  );
}
