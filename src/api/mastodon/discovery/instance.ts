import { limits } from '../../../config/limits.ts';
import { translatorOf } from '../../../i18n/catalogue.ts';
import { privacyParagraphs, type PrivacyFacts } from '../../../i18n/privacy.ts';
import { mailtoOf } from '../../../text/contact.ts';
import type { About } from '../../../network/instance/about/settings.ts';
import { pollSecondsMax, pollSecondsMin } from '../../../network/model/values/poll.ts';
import type { Account } from '../entities/account.ts';
import { formatTime } from '../entities/time.ts';
import { route, type Call } from '../route.ts';
import { loadContactAccount } from './contact.ts';
import { readSiteInfo, type SiteInfo } from './site-info.ts';
import { linkLengthMax } from '../../../text/text-length.ts';
import { textToHtml } from '../../../network/model/html/text-html.ts';
import { readPrivacyFacts } from '../../../network/instance/about/privacy-facts.ts';
import { listKnownServers } from '../../../network/federation/stores/peers/service.ts';

/** The Mastodon version that we report. Apps enable features by both numbers, such as quotes from API version 7. */
const reported = { version: '4.5.0', api: 7 };

export const instanceRoutes = [
  route('GET /api/v2/instance', null, async ({ context }) => instanceV2(await readSiteInfo(context), await loadContactAccount(context))),
  route('GET instance', null, async ({ context }) =>
    instanceV1(await readSiteInfo(context), await loadContactAccount(context), await listKnownServers(context)),
  ),
  route('GET instance/rules', null, async ({ context }) => toRules(await context.services.about.read())),
  route(
    'GET instance/extended_description',
    null,
    pageHandler(({ description, contact }) => [description, contact]),
  ),
  route(
    'GET instance/privacy_policy',
    null,
    pageHandler(({ privacy, language }, facts) => [privacy, ...privacyParagraphs(translatorOf(language), facts)]),
  ),
  route('GET instance/translation_languages', null, () => ({})),
  route('GET instance/peers', null, ({ context }) => listKnownServers(context)),
  ...['activity', 'languages', 'domain_blocks'].map((list) => route(`GET instance/${list}`, null, () => [])),
];

function instanceV2(site: SiteInfo, contact: Account | null) {
  const { root, counts, isOpen, needsApproval } = site;
  return {
    ...commonFields(site),
    domain: new URL(root).host,
    source_url: `${root}/about`,
    api_versions: { mastodon: reported.api },
    usage: { users: { active_month: counts.activeUsers } },
    thumbnail: { url: site.thumbnailUrl, blurhash: null, versions: {} },
    icon: site.iconUrl
      ? [{ src: site.iconUrl, size: '512x512' }]
      : [192, 512].map((size) => ({ src: `${root}/icon-${size}.png`, size: `${size}x${size}` })),
    registrations: {
      enabled: isOpen,
      approval_required: needsApproval,
      reason_required: needsApproval,
      message: null,
      min_age: null,
      url: null,
    },
    contact: { email: emailOf(site), account: contact },
  };
}

function instanceV1(site: SiteInfo, contact: Account | null, servers: readonly string[]) {
  const { root, about, counts, isOpen, needsApproval } = site;
  const common = commonFields(site);
  return {
    ...common,
    uri: new URL(root).host,
    short_description: about.description,
    urls: { streaming_api: common.configuration.urls.streaming },
    stats: { user_count: counts.users, status_count: counts.posts, domain_count: Math.max(1, servers.length) },
    thumbnail: site.thumbnailUrl,
    registrations: isOpen,
    approval_required: needsApproval,
    invites_enabled: false,
    email: emailOf(site),
    contact_account: contact,
  };
}

function commonFields({ about, root, version, isMembersOnly, hasAllowList, pushKey, uploadLimits, postLength, mediaPerPost }: SiteInfo) {
  const pages = { about: `${root}/about`, privacy_policy: `${root}/privacy`, status: null, terms_of_service: null };
  return {
    title: about.name,
    description: about.description,
    version: `${reported.version} (compatible; Starling ${version})`,
    languages: [about.language],
    rules: toRules(about),
    configuration: {
      urls: { streaming: root.replace(/^http/, 'ws'), ...pages },
      vapid: { public_key: pushKey },
      timelines_access: timelinesAccess(isMembersOnly ? 'authenticated' : 'public'),
      media_attachments: toMediaLimits(uploadLimits),
      limited_federation: hasAllowList,
      statuses: { max_characters: postLength, max_media_attachments: mediaPerPost, characters_reserved_per_url: linkLengthMax },
      ...capabilities,
    },
  };
}

function timelinesAccess(level: 'public' | 'authenticated') {
  const access = { local: level, remote: level };
  return { live_feeds: access, hashtag_feeds: access, trending_link_feeds: access };
}

const capabilities = {
  accounts: {
    max_display_name_length: limits.nameGraphemesMax,
    max_note_length: limits.bioGraphemesMax,
    max_pinned_statuses: limits.pinsMax,
    max_featured_tags: 0,
    max_profile_fields: limits.profileFieldsMax,
    profile_field_name_limit: limits.profileFieldGraphemesMax,
    profile_field_value_limit: limits.profileFieldGraphemesMax,
  },
  polls: {
    max_options: limits.pollOptionsMax,
    max_characters_per_option: limits.pollOptionGraphemesMax,
    min_expiration: pollSecondsMin,
    max_expiration: pollSecondsMax,
  },
  translation: { enabled: false },
};

function toMediaLimits({ image, video, audio }: SiteInfo['uploadLimits']) {
  return {
    supported_mime_types: [image, video, audio].flatMap((kind) => kind?.mimeTypes ?? []),
    description_limit: limits.mediaDescriptionGraphemesMax,
    image_size_limit: image.bytesMax,
    // Apps downscale images to this size. It covers progressive images too. Only AVIF has a lower limit.
    image_matrix_limit: limits.mediaProgressivePixelsMax,
    video_size_limit: video?.bytesMax ?? 0,
    // Any frame rate is accepted. This is that of a phone's slow motion.
    video_frame_rate_limit: video ? 240 : 0,
    video_matrix_limit: video ? limits.videoPixelsMax : 0,
  };
}

function toRules({ rules }: About) {
  return rules.map((text, index) => ({ id: String(index + 1), text, hint: '' }));
}

/** Apps require an email address. If the operator has not given one, use a reserved domain (RFC 2606). */
function emailOf({ about }: SiteInfo): string {
  return about.contact.split(/[\s<>(),]+/).find(mailtoOf) ?? 'nobody@contact.invalid';
}

/** Apps require `updated_at`. `About` has no timestamp, so the current time is used. */
function pageHandler(paragraphsOf: (about: About, facts: PrivacyFacts) => string[]) {
  return async ({ context: { services, clientInfo } }: Call) => ({
    content: textToHtml(
      paragraphsOf(await services.about.read(), await readPrivacyFacts(services))
        .join('\n\n')
        .trim(),
      clientInfo.publicUrl,
    ),
    updated_at: formatTime(services.clock.now()),
  });
}
