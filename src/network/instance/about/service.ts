import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { languageNames, type Language } from '../../../i18n/text.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { fail, type Result } from '../../model/result.ts';
import { aboutSetting, type About } from './settings.ts';
import type { Description } from './events.ts';
import { parseLine, parseText } from './text-input.ts';

type DescribeSiteInput = Omit<About, 'language'> & { readonly language: string };

export async function describeSite(context: Context, input: DescribeSiteInput): Promise<Result> {
  const by = requireOperator(context);
  const description = parseDescription(input);
  const isSaved = (about: About): boolean => isDeepStrictEqual(about, { ...description, version: about.version });
  // A retry after a lost response finds its own description, and succeeds.
  const { value } = await aboutSetting
    .change(context.services.systemStreams, (about) =>
      isSaved(about) || about.version !== input.version ? [] : [{ type: 'SiteDescribed', by, ...description }],
    )
    .catch(rethrowAsApiError);
  return isSaved(value) ? { ok: true } : fail('site-changed', 'version');
}

function parseDescription(input: DescribeSiteInput): Description {
  const name = parseLine(input.name, 'name', limits.siteNameLengthMax);
  if (name === '') throw badUserInput(serverMessage('error.siteNameRequired'));
  const rules = input.rules.map((rule) => parseLine(rule, 'rules', limits.siteTextLengthMax)).filter((rule) => rule !== '');
  if (rules.length > limits.siteRulesMax) throw badUserInput(serverMessage('error.tooManyRules', { max: limits.siteRulesMax }));
  if (!Object.hasOwn(languageNames, input.language))
    throw badUserInput(`"language" must be one of ${Object.keys(languageNames).join(', ')}.`);
  return {
    name,
    description: parseText(input.description, 'description', limits.siteTextLengthMax),
    rules,
    contact: parseLine(input.contact, 'contact', limits.siteTextLengthMax),
    privacy: parseText(input.privacy, 'privacy', limits.sitePrivacyLengthMax),
    language: input.language as Language,
  };
}
