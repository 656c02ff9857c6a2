import { t } from '../base/texts.ts';
import type { Finding } from './metrics.ts';

/** Lists the findings in the words of `starling status`. */
export function Findings({ findings }: { readonly findings: readonly Finding[] }) {
  if (findings.length === 0) return null;
  const isUrgent = ({ level }: Finding) => level === 'PROBLEM' || level === 'DEGRADED';
  return (
    <section class={findings.some(isUrgent) ? 'card findings urgent' : 'card findings'}>
      <h2>{t('dashboard.findings')}</h2>
      <ul lang="en" dir="ltr">
        {findings.map((finding) => (
          <li key={finding.text} class={isUrgent(finding) ? 'urgent' : undefined}>
            {finding.text}
          </li>
        ))}
      </ul>
    </section>
  );
}
