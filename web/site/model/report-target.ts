import { signal } from '@preact/signals';

export type ReportTarget =
  | { readonly messageId: string; readonly author: string }
  | { readonly postId: string; readonly author: string; readonly userId: string }
  | { readonly channelId: string }
  | { readonly handle: string; readonly userId: string };

export const pendingReport = signal<{ readonly about: ReportTarget; readonly title: string } | null>(null);

/** Opens the report dialog, which `moderation/reports` renders. */
export function openReportDialog(about: ReportTarget, title: string): void {
  pendingReport.value = { about, title };
}
