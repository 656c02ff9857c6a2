import { t } from '../base/texts.ts';
import './spinner.css';

/** A loading indicator of three flying birds. */
export function Spinner() {
  return (
    <svg class="spinner" viewBox="0 0 64 24" role="img" aria-label={t('common.loading')}>
      {[8, 32, 56].map((x) => (
        <path key={x} d={`M${x - 6} 12q4-5 6 1q2-6 6-1`} />
      ))}
    </svg>
  );
}
