import { isMissing, normalizeName, parseBoolean } from './cells.ts';

// Another system's table can mark a row as private, deleted or not yet in effect. Importing such a row cannot be taken back, so it is left
// out. If a column seems to do that, but its name or its value is unclear, the import stops instead of guessing.

export type Verdict = 'keep' | 'skip' | 'unclear';

/** Judges a row by its cell in one column. */
export type Mark = (cell: string) => Verdict;

const subject = '(?:(?:post|user|author|account) )?(?:(?:is|was|has) ?)?';
const removed = 'deleted|soft deleted|removed|trashed|discarded|destroyed|hidden|unpublished|rejected|unfollowed|banned|suspended';
const restricted = 'private|secret|confidential|direct|draft|pending|spam|(?:friends|members|me) only|only me';

const excludingName = new RegExp(`^${subject}(?:${removed}|${restricted})(?: flag)?$`);
const excludingEventName = new RegExp(`^${subject}(?:(?:${removed}|deletion|delete) ?(?:at|on|date|time|by(?: id)?)|date (?:${removed}))$`);
const includingName = new RegExp(`^${subject}(?:public|visible|published|approved|accepted|active)(?: flag)?$`);
const includingEventName = /^(?:published|approved|accepted) (?:at|on)$/;
const audienceName = /^(?:privacy|audience|access)(?: (?:level|setting|type))?$/;
const stateName = /^(?:(?:post|follow|moderation) )?(?:status|state)$/;
const suspiciousWord = /\b(?:private|privacy|protected|visibility|audience|secret|confidential|hidden|draft|deleted|deletion|removed)\b/;
/** These describe other posts, or are totals. */
const harmlessName = /^(?:retweeted|quoted?|reblog|renote|reply)\b|\b(?:count|total)$/;

const excludingValue = new RegExp(`^(?:${removed}|${restricted}|trash|requested|blocked)$`);

/** Returns undefined if the name does not suggest that the column keeps rows from the public. */
export function findMark(column: string): Mark | undefined {
  const name = normalizeName(column.slice(0, 200));
  if (excludingName.test(name)) return (cell) => toVerdict(isEmpty(cell) || not(parseFlagOrDate(cell)));
  if (excludingEventName.test(name)) return (cell) => (isUnset(cell) ? 'keep' : isPlaceholderDate(cell) ? 'unclear' : 'skip');
  if (includingName.test(name)) return (cell) => toVerdict(parseFlagOrDate(cell));
  if (includingEventName.test(name)) return (cell) => (isUnset(cell) ? 'skip' : 'keep');
  if (audienceName.test(name)) return judgeAudience;
  // "state" can mean anything, so only familiar values count.
  if (stateName.test(name)) return (cell) => (excludingValue.test(normalizeName(cell)) ? 'skip' : 'keep');
  return suspiciousWord.test(name) && !harmlessName.test(name) ? (cell) => (isUnset(cell) ? 'keep' : 'unclear') : undefined;
}

function judgeAudience(cell: string): Verdict {
  if (/^(?:public|everyone|everybody)$/i.test(cell.trim())) return 'keep';
  return excludingValue.test(normalizeName(cell)) ? 'skip' : 'unclear';
}

const toVerdict = (isKept: boolean | undefined): Verdict => (isKept === undefined ? 'unclear' : isKept ? 'keep' : 'skip');
const not = (value: boolean | undefined) => (value === undefined ? undefined : !value);

const isEmpty = (cell: string): boolean => cell.trim() === '' || isMissing(cell);
/** MySQL writes zeros for "no date". */
const isUnset = (cell: string): boolean => isEmpty(cell) || parseBoolean(cell) === false || cell.trim().startsWith('0000-00-00');
/** Some programs store these for "never", and others for "at an unknown time". */
const isPlaceholderDate = (cell: string): boolean => /^(?:0001-01-01|1970-01-01|9999-|-1$|-$|-?infinity)/i.test(cell.trim());

/** A column such as `deleted` may hold the time at which that happened. */
function parseFlagOrDate(cell: string): boolean | undefined {
  return parseBoolean(cell) ?? (/^[12]\d{3}-\d\d-\d\d/.test(cell.trim()) && !isPlaceholderDate(cell) ? true : undefined);
}
