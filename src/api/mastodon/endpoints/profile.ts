import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../config/limits.ts';
import { setAccountLocked } from '../../../network/graph/follow-requests/service.ts';
import { ownUserConnection } from '../../../network/graph/relationships/service.ts';
import { getViewer, updateProfile } from '../../../network/identity/accounts/service/profile.ts';
import { choosePostingDefault, getPostingDefaults } from '../../../network/identity/posting-defaults/service.ts';
import { privacyName, type Privacy, type Setting } from '../../../network/identity/posting-defaults/setting.ts';
import { changePrivacySettings, getPrivacySettings } from '../../../network/identity/privacy/service.ts';
import type { ProfileField } from '../../../network/model/rows/user-row.ts';
import { parseProfileFields } from '../../../network/identity/accounts/names.ts';
import type { ProfileDetails } from '../../../network/identity/accounts/profile-details.ts';
import type { Context } from '../../../network/model/context.ts';
import { toAccount } from '../entities/account.ts';
import { toOwnRole } from '../entities/role.ts';
import { route, type Call } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { orNotFound, invalid, unsupported } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { imageUploadHandler } from './media.ts';
import { getDefaultQuotePolicy, setDefaultQuotePolicy } from '../../../network/content/quotes/policy-service.ts';
import { parseQuotePolicy, toMastodonQuotePolicy } from '../quote-policy.ts';

export const profileRoutes = [
  route('GET accounts/verify_credentials', 'profile', ({ context }) => loadCredentialAccount(context)),
  {
    ...route('PATCH accounts/update_credentials', 'write:accounts', update),
    onFile: imageUploadHandler({ avatar: 'avatar', header: 'header' }),
  },
  ...['avatar', 'header'].map((kind) =>
    route(`DELETE profile/${kind}`, 'write:accounts', async ({ context }) => {
      await completeWrite(context, updateProfile(context, { [kind]: null }));
      return loadCredentialAccount(context);
    }),
  ),
  route('GET preferences', 'read:accounts', async ({ context }) => {
    const defaults = await getPostingDefaults(context);
    return {
      'posting:default:visibility': defaults.privacy,
      'posting:default:sensitive': defaults.sensitive,
      'posting:default:language': defaults.language,
      'posting:default:quote_policy': toMastodonQuotePolicy(await getDefaultQuotePolicy(context)),
      'reading:expand:media': 'default',
      'reading:expand:spoilers': false,
    };
  }),
];

export const loadOwnUser = async (context: Context) => orNotFound(await getViewer(context));

async function loadCredentialAccount(context: Context, { exact = false } = {}) {
  const user = await loadOwnUser(context);
  const [account, defaults, { notSuggested, indexable }, requests] = await Promise.all([
    toAccount(user, context),
    getPostingDefaults(context, { exact }),
    getPrivacySettings(context),
    ownUserConnection(context, 'requests', { first: limits.pageSizeMax }),
  ]);
  const source = {
    ...defaults,
    note: user.bio,
    fields: (user.fields ?? []).map((field) => ({ ...field, verified_at: null })),
    follow_requests_count: requests.edges.length,
    hide_collections: false,
    discoverable: !notSuggested,
    indexable,
    attribution_domains: [],
    quote_policy: toMastodonQuotePolicy(await getDefaultQuotePolicy(context)),
  };
  return {
    ...account,
    discoverable: !notSuggested,
    indexable,
    source,
    role: toOwnRole(account.roles),
  };
}

/** Apps send the whole form, so only changed values are applied. */
async function update({ params, context }: Call) {
  rejectUnsupported(params);
  const before = await loadCredentialAccount(context, { exact: true });
  const [locked = before.locked, discoverable = before.discoverable] = [params.flag('locked'), params.flag('discoverable')];
  const { privacy, sensitive, language } = parseDefaults(params);
  const policy = parseQuotePolicy(params, 'source[quote_policy]');
  const [avatar, header] = [params.text('avatar'), params.text('header')];
  const texts = { name: params.raw('display_name') ?? null, bio: params.raw('note')?.replaceAll('\r\n', '\n') ?? null };
  const details = parseChangedDetails(params, before.source.fields, before.bot);
  await completeWrite(context, updateProfile(context, { ...texts, ...details, ...(avatar && { avatar }), ...(header && { header }) }));
  const choices = { notSuggested: !discoverable };
  if (discoverable !== before.discoverable) await completeWrite(context, changePrivacySettings(context, choices));
  const indexable = params.flag('indexable') ?? before.indexable;
  if (indexable !== before.indexable) await completeWrite(context, changePrivacySettings(context, { indexable }));
  const choose = (setting: Setting) => completeWrite(context, choosePostingDefault(context, setting));
  if (privacy && privacy !== before.source.privacy) await choose({ name: privacyName(locked), value: privacy });
  if (sensitive !== undefined && sensitive !== before.source.sensitive) await choose({ name: 'sensitive', value: sensitive });
  if (language !== undefined && language !== before.source.language) await choose({ name: 'language', value: language });
  if (policy && toMastodonQuotePolicy(policy) !== before.source.quote_policy)
    await completeWrite(context, setDefaultQuotePolicy(context, { policy }));
  // This comes last, because it changes the default visibility. A retry would otherwise take the form's old value for a new choice.
  if (locked !== before.locked) await completeWrite(context, setAccountLocked(context, { locked }));
  return loadCredentialAccount(context, { exact: true });
}

function parseChangedDetails(params: Params, currentFields: readonly ProfileField[], isBot: boolean): ProfileDetails {
  const current = currentFields.map(({ name, value }) => ({ name, value }));
  const [fields, bot] = [parseFields(params) ?? current, params.flag('bot') ?? isBot];
  return { ...(!isDeepStrictEqual(fields, current) && { fields }), ...(bot !== isBot && { bot }) };
}

function parseFields(params: Params): ProfileField[] | undefined {
  if (!params.wasSent('fields_attributes')) return undefined;
  const records = params.records('fields_attributes').filter((record) => record.wasSent('name') || record.wasSent('value'));
  // An unknown shape must not be taken for an empty list, which would delete the fields.
  if (records.length === 0 && params.has('fields_attributes'))
    throw invalid('Send profile fields as "fields_attributes[0][name]" and "fields_attributes[0][value]".');
  return parseProfileFields(records.map((record) => ({ name: record.raw('name') ?? '', value: record.raw('value') ?? '' })));
}

function parseDefaults(params: Params) {
  const [visibility, language] = [params.text('source[privacy]'), params.raw('source[language]')];
  if (visibility && !['public', 'unlisted', 'private'].includes(visibility))
    throw invalid('The default visibility must be public, unlisted or private.');
  if (language && !/^[a-z]{2,3}(?:-\w{2,8})?$/i.test(language)) throw invalid('The language must be a code such as "en".');
  return {
    privacy: visibility as Privacy | undefined,
    sensitive: params.flag('source[sensitive]'),
    language: language === '' ? null : language,
  };
}

function rejectUnsupported(params: Params): void {
  if (params.flag('hide_collections')) throw unsupported('hiding your followers and follows');
}
