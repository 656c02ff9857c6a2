import { isMissing, normalizeName, parseBoolean } from './cells.ts';

// Another system's table can mark a row as private, deleted or not yet in effect. Importing such a row cannot be taken back, so it is left
// out. If a column seems to do that, but its name or its value is unclear, the import stops instead of guessing.

export type Verdict = 'keep' | 'skip' | 'unclear';

/** Judges a row by its cell in one column. */
export type Mark = (cell: string) => Verdict;

const subject = '(?:(?:post|comment|user|author|account) )?(?:(?:is|was|has) ?)?';
const removed = 'deleted|soft deleted|removed|trashed|discarded|destroyed|hidden|unpublished|rejected|unfollowed|banned|suspended';
const restricted =
  'private|secret|confidential|direct(?: ?message)?|dm|private message|whisper|internal|restricted|non ?public|(?:friends|members|me|local|mutuals|staff|admins?|moderators?|mods|team|subscribers|supporters) ?only|only me';
const unfinished = 'draft|auto draft|pending|unapproved|scheduled|spam';
const withheld = "(?:do not|don['’]?t) (?:publish|post)(?: yet)?|not for publication";

const excludingName = new RegExp(`^${subject}(?:${removed}|${restricted}|${unfinished}|del|${withheld})(?: flag)?$`);
const excludingEventName = new RegExp(`^${subject}(?:(?:${removed}|deletion|delete) ?(?:at|on|date|time|by(?: id)?)|date (?:${removed}))$`);
const includingName = new RegExp(
  `^${subject}(?:public|visible|(?:(?:ok |ready )?to |should )?publish|published|approved|accepted|active|federated)(?: flag)?$`,
);
const includingEventName = /^(?:published|approved|accepted) (?:at|on)$/;
const audienceName = /^(?:privacy|audience|access)(?: (?:level|setting|type))?$/;
const statusName = /^(?:(?:post|follow|moderation|review|approval|publication|publish) )?(?:status|state)$/;
const suspiciousWord =
  /\b(?:private|privacy|protected|visibility|audience|secret|confidential|hidden|draft|deleted|deletion|removed|followers only|recipients?|receivers?|circle)\b/;
const suspiciousName =
  /^(?:privat|privée?|privad[oa]|post password|limited(?: scope)?|(?:user|author) (?:is )?locked|(?:is )?scheduled (?:at|for)|visible (?:to|user ids)|shared with)$/;
const audienceWord = new RegExp(String.raw`\b(?:${restricted}|public|privacy|audience|access|scope)\b`);
/** These describe other posts, or are totals. */
const harmlessName = /^(?:retweeted|quoted?|reblog|renote|reply)\b|\b(?:count|total)$/;

/** Such a column usually means something else, so only its values can make it a mark. */
const generalName = /^(?:(?:(?:post|message) )?(?:type|kind)|archetype)$|(?:^| )(?:status|state)$/;

const addressName =
  /^(?:to|b?cc|bto|(?:(?:post|to|target) )?(?:channel|group|community|communities|room|chat|team|space|workspace|guild)s?(?: (?:ids?|id str|name|slug|title))?)$/;

const excludingValue = new RegExp(`^(?:${removed}|${restricted}|${unfinished}|trash|requested|blocked)$`);
const includingValue =
  /^(?:public|publish(?:ed)?|posted|live|online|visible|active|approved|accepted|confirmed|following|normal|ok|edited)$/;
const suspiciousValue = new RegExp(
  String.raw`\b(?:${removed}|${restricted}|${unfinished}|trash|friends|followers|members|protected|unlisted|circle|pm|revision|archived|${withheld})\b`,
);

/** Returns undefined if the name does not suggest that the column keeps rows from the public. */
export function findMark(column: string): Mark | undefined {
  const name = markName(column);
  if (excludingName.test(name)) return (cell) => toVerdict(isEmpty(cell) || not(parseFlagOrDate(cell)));
  if (excludingEventName.test(name)) return (cell) => (isUnset(cell) ? 'keep' : isPlaceholderDate(cell) ? 'unclear' : 'skip');
  if (includingName.test(name)) return (cell) => toVerdict(parseFlagOrDate(cell));
  if (includingEventName.test(name)) return (cell) => (isUnset(cell) ? 'skip' : 'keep');
  if (audienceName.test(name)) return judgeAudience;
  if (name === 'scope') return (cell) => (isEmpty(cell) ? 'keep' : judgeAudience(cell));
  if (name === 'state') return (cell) => (looksLikePlace(cell) && judgeGeneral(cell) === 'keep' ? 'keep' : judgeStatus(cell));
  if (statusName.test(name)) return judgeStatus;
  const isSuspicious = suspiciousName.test(name) || (suspiciousWord.test(name) && !harmlessName.test(name));
  return isSuspicious ? (cell) => (isUnset(cell) ? 'keep' : 'unclear') : undefined;
}

/** For a column such as `type`, most of whose values say nothing about who may see the row. */
export function findGeneralMark(column: string): Mark | undefined {
  const name = normalizeName(column.slice(0, 200));
  if (!generalName.test(name) || (statusName.test(name) && name !== 'state') || harmlessName.test(name)) return undefined;
  return judgeGeneral;
}

/** For a column such as `channel_id` or `to`, which says where a post was sent, but not who could read it there. */
export function findAddressMark(column: string, verdict: Verdict = 'unclear'): Mark | undefined {
  if (!addressName.test(normalizeName(column.slice(0, 200)))) return undefined;
  return (cell) => (isUnset(cell) || /(?:^|#|as:|")Public(?:"|$)/.test(cell) ? 'keep' : verdict);
}

/** Whether a column's name, or a value, is about who may read a row, as opposed to whether the row exists. */
export function concernsAudience(nameOrValue: string): boolean {
  return audienceWord.test(normalizeName(nameOrValue.slice(0, 200))) || findAddressMark(nameOrValue) !== undefined;
}

export const isExcludingFlag = (column: string): boolean => excludingName.test(markName(column));

export const isStatusName = (column: string): boolean => statusName.test(markName(column));

/** Whether a cell says that its row is not public, whichever column it is in. */
export function isRestrictingWord(cell: string): boolean {
  return (
    cell.length <= 40 && [excludingValue, /^(?:followers(?: only)?|unlisted|protected)$/].some((words) => words.test(normalizeName(cell)))
  );
}

/** Nothing says what a column without a name means, so a flag in it is unclear. Numbers are usually row numbers. */
export const judgeUnnamed: Mark = (cell) => (isFlagWord(cell) || judgeGeneral(cell) !== 'keep' ? 'unclear' : 'keep');

const isFlagWord = (cell: string): boolean => /^x$/i.test(cell.trim()) || (parseBoolean(cell) !== undefined && !/\d/.test(cell));

/** People name columns as in "Publish?" and "Public (y/n)". */
const markName = (column: string): string => normalizeName(column.slice(0, 200).replaceAll(/\?|\((?:y|yes)\/no?\)|[:*]\s*$/gi, ''));

function judgeStatus(cell: string): Verdict {
  if (isEmpty(cell) || includingValue.test(normalizeName(cell))) return 'keep';
  return excludingValue.test(normalizeName(cell)) ? 'skip' : 'unclear';
}

function judgeGeneral(cell: string): Verdict {
  // A longer cell is somebody's words.
  const value = cell.length > 40 ? '' : normalizeName(cell);
  return excludingValue.test(value) ? 'skip' : suspiciousValue.test(value) ? 'unclear' : 'keep';
}

/** A "state" may be part of an address, such as CA or New York. */
const looksLikePlace = (cell: string): boolean => /^(?:[A-Z]{2}$|\p{Lu}\p{Ll})/u.test(cell.trim()) && !cell.trim().endsWith('ed');

function judgeAudience(cell: string): Verdict {
  if (/^(?:public|everyone|everybody|global|world)$/i.test(cell.trim())) return 'keep';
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
