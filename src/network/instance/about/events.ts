import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName, UserId } from '../../../events/ids.ts';
import type { Language } from '../../../i18n/text.ts';
import { isImage } from '../../model/values/image.ts';
import { isColor } from './accent.ts';

/** This stream belongs to no user, so it survives the deletion of an operator's account. */
export const siteStream = 'site' as StreamName;

/** The site's public description. Only the name and the language are required. */
export interface Description {
  readonly name: string;
  readonly description: string;
  /** Rules are numbered from 1. */
  readonly rules: readonly string[];
  readonly contact: string;
  readonly privacy: string;
  readonly language: Language;
}

/** Each event contains the full description. The latest is current, and earlier ones record which rules applied at the time. */
export type SiteDescribed = { readonly type: 'SiteDescribed'; readonly by: UserId } & Description;

export const logoStream = 'site-logo' as StreamName;

/** Stands in for a user as the owner of the logo and the cover, which must outlast the account of the operator who uploaded them. */
export const siteImageOwner = '00000000-0000-0000-0000-000000000000' as UserId;

export const aboutEvents = {
  SiteLogoChanged: defineEvent('SiteLogoChanged', {
    generation: 5,
    fields: { logo: field.matching(isImage).orNull() },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),
  SiteCoverChanged: defineEvent('SiteCoverChanged', {
    generation: 6,
    fields: { cover: field.matching(isImage).orNull() },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),
  SiteAccentChanged: defineEvent('SiteAccentChanged', {
    generation: 6,
    fields: { color: field.matching(isColor).orNull() },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),
  SiteDescribed: defineEvent<SiteDescribed, [UserId, string, string, string, string, string, Language]>({
    version: 1,
    generation: 4,
    personal: ['description', 'contact', 'privacy'],
    redaction: {
      ends: () => 'description',
      rules: [
        {
          fields: ['description', 'contact', 'privacy'],
          until: () => 'description',
          repair: { noneBecause: 'these texts are optional, and an operator can enter them again' },
        },
      ],
    },
    affects: ['cache'],
    ifUndone: 'harmless',
    // Rules cannot contain line breaks.
    toFields: (event) => [event.by, event.rules.join('\n'), event.name, event.description, event.contact, event.privacy, event.language],
    fits: ([by, ...texts]) => isId(by) && texts.length === 6 && texts.every(isText),
    fromFields([by, lines, name, description, contact, privacy, language]) {
      return { type: 'SiteDescribed', by, rules: lines === '' ? [] : lines.split('\n'), name, description, contact, privacy, language };
    },
  }),
};
