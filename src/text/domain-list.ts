import { parseDomain, type DomainRule, type Severity } from './domain-rule.ts';
import { parseBoolean } from './cells.ts';
import { readListTable, type CsvParser, type ListFormat, type ListTable } from './list-table.ts';

export interface DomainList extends Pick<ListTable, 'unusedColumns' | 'unclear'> {
  /** Parent domains come before their subdomains. A plain list has no severities, and can be a block list or an allow list. */
  readonly rules: readonly (Omit<DomainRule, 'severity'> & { readonly severity: Severity | undefined })[];
  /** The beginnings of the rows that are not rules. Published lists often obfuscate domains, as in `ex**ple.org`. */
  readonly skipped: readonly string[];
}

export const mastodonColumns = ['domain', 'severity', 'reject_media', 'reject_reports', 'public_comment', 'obfuscate'];

const severityByName = new Map<string, Severity>([
  ['suspend', 'suspend'],
  ['silence', 'limit'],
  ['limit', 'limit'],
  ['noop', 'none'],
]);

const excerptLength = 80;

const format: ListFormat = {
  columns: ['domain', 'severity', 'rejectmedia', 'rejectreports', 'publiccomment'],
  defaultColumns: mastodonColumns,
  unsupported: ['obfuscate', 'privatecomment'],
};

/** Reads Mastodon's CSV format, also after a spreadsheet has saved it, or a list with one domain on each line. */
export function readDomainList(text: string, csv: CsvParser): DomainList {
  const { rows, unusedColumns, unclear } = readListTable(text, csv, format);
  const rules: DomainList['rules'][number][] = [];
  const skipped: string[] = [];
  for (const row of rows) {
    const rule = row.isMalformed || row.isExcluded ? undefined : readRule(row.cell);
    if (rule) rules.push(rule);
    else skipped.push(row.text.slice(0, excerptLength));
  }
  return { rules: rules.toSorted((a, b) => a.domain.length - b.domain.length), skipped, unusedColumns, unclear };
}

function readRule(cell: (column: string) => string): DomainList['rules'][number] | undefined {
  const domain = parseDomain(cell('domain'));
  const severity = severityByName.get(cell('severity').toLowerCase());
  // A stray word would block a whole top-level domain, and a number would pass for an IP address.
  if (!domain?.includes('.') || !cell('domain').includes('.') || (severity === undefined && cell('severity') !== '')) return undefined;
  return {
    domain,
    severity,
    rejectMedia: parseBoolean(cell('rejectmedia')) ?? false,
    rejectReports: parseBoolean(cell('rejectreports')) ?? false,
    comment: cell('publiccomment'),
  };
}
