import { textArray } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { postTermsSql, spanBits } from './tables.ts';
import { prefixTerm } from './terms.ts';

/** An SQL condition on a row of the index. `span` is the number of its long span (see `spanBits`). */
export type Match = (span: string) => string;

/** Adds a parameter to the statement, and returns its placeholder. */
export type Bind = (value: string) => string;

/** A prefix term finds posts that must then be checked for the whole prefix. To bound that work, only the last two long spans use it. */
const ifRecent = (span: string, recent: string, older: string): string =>
  `case when ${span} >= (select (max(place) >> ${spanBits.long}) - 1 from ${live}.posts) then ${recent} else ${older} end`;

const hasPrefix = (prefix: string): string => `strpos(' ' || array_to_string(${postTermsSql}, ' '), ' ' || ${prefix}) > 0`;

const bindList = (bind: Bind, terms: readonly string[]): string => `${bind(textArray(terms))}::text[]`;

/** Those of the terms that are in `prefixes` may also be the beginnings of longer words. */
export function hasAllTerms(bind: Bind, terms: readonly string[], prefixes: readonly string[]): Match {
  const whole = bindList(bind, terms);
  if (prefixes.length === 0) return () => `${postTermsSql} @> ${whole}`;
  const shortened = bindList(
    bind,
    terms.map((term) => (prefixes.includes(term) ? prefixTerm(term)! : term)),
  );
  const hasPrefixes = `not exists (select from unnest(${bindList(bind, prefixes)}) prefix where not ${hasPrefix('prefix')} offset 0)`;
  return (span) => `${postTermsSql} @> ${ifRecent(span, shortened, whole)} and ${hasPrefixes}`;
}

/** With `matchesPrefix`, the first term may also be the beginning of a longer word. */
export function hasOneTerm(bind: Bind, terms: readonly string[], matchesPrefix: boolean): Match {
  const whole = bindList(bind, terms);
  if (!matchesPrefix) return () => `${postTermsSql} && ${whole}`;
  const widened = bindList(bind, terms.concat(prefixTerm(terms[0]!) ?? []));
  return (span) =>
    `${postTermsSql} && ${ifRecent(span, widened, whole)} and (${hasPrefix(`(${whole})[1]`)} or ${postTermsSql} && ${whole})`;
}
