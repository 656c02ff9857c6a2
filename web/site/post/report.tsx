import { signal } from '@preact/signals';
import { lazy } from '../../parts/lazy.tsx';

type About =
  | { readonly messageId: string; readonly author: string }
  | { readonly postId: string; readonly author: string }
  | { readonly handle: string };

export interface ReportFormProps {
  readonly about: About;
  readonly title: string;
  readonly onClose: () => void;
}

const ReportForm = lazy<ReportFormProps>(async () => (await import('./report-form.tsx')).ReportForm, { isQuiet: true });

const reporting = signal<{ readonly about: About; readonly title: string } | null>(null);

/** Asks what is wrong, and tells the operators. */
export function report(about: About, title: string): void {
  reporting.value = { about, title };
}

export function ReportDialog() {
  return reporting.value && <ReportForm {...reporting.value} onClose={() => (reporting.value = null)} />;
}
