import { limits } from '../../../../config/limits.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { normalizeAddress } from '../../../../text/addresses.ts';
import type { ProfileChanged } from '../../../identity/accounts/events.ts';
import type { RemoteProfile } from '../../../model/values/remote.ts';
import type { ProfileField } from '../../../model/rows/user-row.ts';
import type { ActorDetails } from './events.ts';
import { documentOf, documentsOf, hasType, haveSameOrigin, hostOf, uriOf, urisOf, type Document } from '../../protocol/document.ts';
import { readKeys } from '../../protocol/keys.ts';
import { readEmojis, readImage } from '../../protocol/vocabulary/images.ts';
import { cleanLine, readHtml, readPageUrl, readTextOrHtml, readTime } from '../../protocol/vocabulary/text.ts';

export interface ActorDocument {
  /** `name@host` on the actor's own host. */
  readonly address: AccountKey;
  readonly actor: ActorDetails;
  readonly profile: Required<Omit<ProfileChanged, 'type' | 'data'>>;
  /** The actor's own server has suspended it. */
  readonly isSuspended: boolean;
}

export const isActor = (document: Document | undefined): boolean =>
  hasType(document, 'Person', 'Service', 'Application', 'Group', 'Organization');

/** Returns undefined if the document is not a usable actor. Long text is shortened. */
export function readActor(document: Document, now: number): ActorDocument | undefined {
  const uri = uriOf(document['id']);
  if (uri === undefined || !isActor(document)) return undefined;
  // Otherwise a server could direct our deliveries at a third party, or claim someone else's followers.
  const own = (value: unknown): string | null => urisOf(value).find((each) => haveSameOrigin(each, uri)) ?? null;
  const username = cleanLine(document['preferredUsername'], 100).replaceAll(/^[.-]|[^\p{L}\p{M}\p{N}_.-]/gu, '_') || 'actor';
  const [address, inbox] = [normalizeAddress(`${username}@${hostOf(uri)}`), own(document['inbox'])];
  if (address === undefined || inbox === null) return undefined;

  const [emojis, movedTo, publishedAt = Infinity] = [
    readEmojis(document, uri),
    uriOf(document['movedTo']),
    readTime(document['published']),
  ];
  return {
    address: address as AccountKey,
    actor: {
      shown: {
        uri,
        url: readPageUrl(document, uri),
        locked: document['manuallyApprovesFollowers'] === true,
        ...(publishedAt <= now && { publishedAt }),
        ...(emojis.length > 0 && { emojis }),
        ...(movedTo && { movedTo }),
        ...readChoices(document),
        ...(hasType(document, 'Group') && { group: true }),
      },
      inbox,
      sharedInbox: own(documentOf(document['endpoints'])?.['sharedInbox'] ?? document['sharedInbox']),
      followersUri: own(document['followers']),
      featuredUri: own(document['featured']),
      keys: readKeys(document),
    },
    profile: {
      name: cleanLine(document['name'], limits.remoteNameLengthMax) || username,
      bio: readHtml(document['summary'], limits.remoteBioLengthMax),
      avatar: readImage(document['icon'], uri) ?? null,
      header: readImage(document['image'], uri) ?? null,
      fields: readFields(document),
      bot: hasType(document, 'Service', 'Application'),
    },
    isSuspended: document['suspended'] === true,
  };
}

/** `indexable` is from FEP-5feb, and the others are GoToSocial's and Misskey's. A value that is not understood hides the posts. */
function readChoices(document: Document): Pick<RemoteProfile, 'indexable' | 'hiddenFromVisitors'> {
  const isSet = (name: string): boolean => (document[name] ?? false) !== false;
  return {
    ...(document['indexable'] === true && { indexable: true }),
    ...(isSet('hidesCcPublicFromUnauthedWeb') && { hiddenFromVisitors: 'unlisted' }),
    ...(['hidesToPublicFromUnauthedWeb', '_misskey_requireSigninToViewContents'].some(isSet) && { hiddenFromVisitors: 'all' }),
  };
}

/** Misskey sends a value as plain text, unless it is a link. */
function readFields(document: Document): ProfileField[] {
  return documentsOf(document['attachment'])
    .filter((each) => hasType(each, 'PropertyValue'))
    .slice(0, limits.remoteProfileFieldsMax)
    .map(({ name, value }) => ({
      name: cleanLine(name, limits.profileFieldGraphemesMax),
      value: readTextOrHtml(value, limits.profileFieldBytesMax),
    }));
}
