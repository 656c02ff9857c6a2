import { mastodonColumns } from '../../../../text/domain-list.ts';
import type { DomainRule } from '../../../../text/domain-rule.ts';
import { csvCell } from '../../../model/export/csv.ts';

const mastodonSeverities = { suspend: 'suspend', limit: 'silence', none: 'noop' } as const;

/** Mastodon has one format for blocks, and another for allowed domains. */
export function writeDomainList(rules: readonly DomainRule[], list: 'blocked' | 'allowed'): string {
  const lines =
    list === 'allowed'
      ? ['#domain', ...rules.filter(({ severity }) => severity === 'allow').map(({ domain }) => domain)]
      : [mastodonColumns.map((name) => `#${name}`).join(), ...rules.flatMap(toBlockLine)];
  return `${lines.join('\n')}\n`;
}

function toBlockLine({ domain, severity, rejectMedia, rejectReports, comment }: DomainRule): string[] {
  return severity === 'allow'
    ? []
    : [[domain, mastodonSeverities[severity], rejectMedia, rejectReports, comment && csvCell(comment), false].join()];
}
