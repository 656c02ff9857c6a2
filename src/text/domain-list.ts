import { parseDomain, type DomainRule, type Severity } from './domain-rule.ts';

export interface DomainList {
  /** Parent domains come before their subdomains. A plain list has no severities, and can be a block list or an allow list. */
  readonly rules: readonly (Omit<DomainRule, 'severity'> & { readonly severity: Severity | undefined })[];
  /** The beginnings of the rows that are not rules. Published lists often obfuscate domains, as in `ex**ple.org`. */
  readonly skipped: readonly string[];
}

/** Callers pass Papa Parse, because code that is shared with the site imports no packages. */
interface CsvParser {
  parse(text: string, options: { delimiter: string; newline: '\n' }): { data: string[][]; errors: { row?: number | undefined }[] };
}

export const mastodonColumns = ['domain', 'severity', 'reject_media', 'reject_reports', 'public_comment', 'obfuscate'];

const severityByName = new Map<string, Severity>([
  ['suspend', 'suspend'],
  ['silence', 'limit'],
  ['limit', 'limit'],
  ['noop', 'none'],
]);

const excerptLength = 80;
const isTrue = (cell: string): boolean => /^(?:true|t|yes|1)$/i.test(cell);
const toColumn = (cell: string): string => cell.trim().replace(/^#/, '').toLowerCase();

/** Reads Mastodon's CSV format, also after a spreadsheet has saved it, or a list with one domain on each line. */
export function readDomainList(text: string, csv: CsvParser): DomainList {
  const delimiter = /^\W*domain"?([;\t])/i.exec(text)?.[1] ?? ',';
  const { data, errors } = csv.parse(text.replaceAll(/\r\n?/g, '\n'), { delimiter, newline: '\n' });
  const malformed = new Set(errors.map(({ row }) => row));
  const header = data.find((row) => row.map(toColumn).includes('domain') && !row.some((cell) => cell.includes('.')));
  const columns = header?.map(toColumn) ?? mastodonColumns;
  const rules: DomainList['rules'][number][] = [];
  const skipped: string[] = [];
  for (const [index, row] of data.entries()) {
    if (row === header || /^\s*(?:#|$)/.test(row.join(''))) continue;
    const rule = malformed.has(index) ? undefined : readRule((name) => row[columns.indexOf(name)]?.trim() ?? '');
    if (rule) rules.push(rule);
    else skipped.push(row.join(delimiter).slice(0, excerptLength));
  }
  return { rules: rules.toSorted((a, b) => a.domain.length - b.domain.length), skipped };
}

function readRule(cell: (column: string) => string): DomainList['rules'][number] | undefined {
  const domain = parseDomain(cell('domain'));
  const severity = severityByName.get(cell('severity').toLowerCase());
  // A stray word would block a whole top-level domain, and a number would pass for an IP address.
  if (!domain?.includes('.') || !cell('domain').includes('.') || (severity === undefined && cell('severity') !== '')) return undefined;
  return {
    domain,
    severity,
    rejectMedia: isTrue(cell('reject_media')),
    rejectReports: isTrue(cell('reject_reports')),
    comment: cell('public_comment'),
  };
}
