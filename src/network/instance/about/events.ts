import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import type { StreamName, UserId } from '../../../events/ids.ts';
import type { Language } from '../../../i18n/text.ts';

/** It belongs to no user, so it outlives the account of whoever wrote in it. */
export const siteStream = 'site' as StreamName;

/** What operators say of their site. All but the name and the language may be empty. */
export interface Description {
  readonly name: string;
  readonly description: string;
  /** They are numbered from 1. */
  readonly rules: readonly string[];
  readonly contact: string;
  readonly privacy: string;
  readonly language: Language;
}

/** Each says everything, so the last one holds, and the others tell which rule held when. */
export type SiteDescribed = { readonly type: 'SiteDescribed'; readonly by: UserId } & Description;

export const aboutEvents = {
  SiteDescribed: defineEvent<SiteDescribed, [UserId, string, string, string, string, string, Language]>({
    version: 1,
    generation: 4,
    personal: [],
    // A rule is one line.
    toFields: (event) => [event.by, event.rules.join('\n'), event.name, event.description, event.contact, event.privacy, event.language],
    fits: ([by, ...texts]) => isId(by) && texts.length === 6 && texts.every(isText),
    fromFields([by, lines, name, description, contact, privacy, language]) {
      return { type: 'SiteDescribed', by, rules: lines === '' ? [] : lines.split('\n'), name, description, contact, privacy, language };
    },
  }),
};
