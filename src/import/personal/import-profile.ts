import { limits } from '../../config/limits.ts';
import type { UserId } from '../../events/ids.ts';
import { MediaError } from '../../media/image.ts';
import { profileImageKinds } from '../../network/identity/accounts/events.ts';
import { parseBio, parseName, parseProfileFields } from '../../network/identity/accounts/names.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { Image } from '../../network/model/values/image.ts';
import type { ProfileField } from '../../network/model/rows/user-row.ts';
import type { NamedContext } from '../people/names.ts';
import { handleOf } from '../users.ts';
import type { ArchivedAccount } from './archived-account.ts';
import type { ItemImporter } from './item-importer.ts';

type ProfileImages = Partial<Record<(typeof profileImageKinds)[number], Image>>;

const selectBlank = `select from ${live}.users
  where id = $1 and lower(name) = handle and bio = '' and avatar is null and header is null and profile_fields is null`;

/** Fills in a blank profile. A profile that its owner has already set up is never overwritten. */
export async function importProfile(account: ArchivedAccount, importer: ItemImporter, context: NamedContext): Promise<void> {
  const { profile } = account;
  const handle = handleOf(account.owner);
  const hasName = ![handle, account.formerName, ''].includes(profile.name);
  if (!hasName && !profile.bio && !profile.avatar && !profile.header && !profile.fields?.length && !profile.bot) return;
  const [ownerId, key] = [context.names.idOf(handle), context.names.keyOf(handle)];
  const database = await context.readModels?.();
  if (database === undefined) return importer.skipItem('profiles, because this node has no database', handle);
  const blank = await database.query({ text: selectBlank, values: [ownerId] });
  if (blank.length === 0) return importer.skipItem('profiles of users who already have one here', handle);

  function valid(parse: (text: string) => string | undefined, text: string): string | undefined {
    try {
      return parse(text);
    } catch {
      importer.skipItem('display names and bios that are too long or damaged', handle);
      return undefined;
    }
  }
  const [name, bio] = [hasName && valid(parseName, profile.name), valid(parseBio, profile.bio)];
  const fields = validFields(account, importer);
  const texts = { ...(name && { name }), ...(bio && { bio }), ...(fields.length > 0 && { fields }), ...(profile.bot && { bot: true }) };
  const images = await storeImages(account, ownerId, importer, context);
  if (images.avatar ?? images.header) await importer.send('profile', ownerId, key, { type: 'ChangeFaces', ...texts, faces: images });
  else if (Object.keys(texts).length > 0) await importer.send('profile', ownerId, key, { type: 'UpdateProfile', ...texts });
}

function validFields({ profile, owner }: ArchivedAccount, importer: ItemImporter): ProfileField[] {
  let fields: ProfileField[] = [];
  for (const field of profile.fields ?? []) {
    try {
      fields = parseProfileFields([...fields, field]);
    } catch {
      importer.skipItem(
        `profile fields that are too long, have no label or exceed the limit of ${limits.profileFieldsMax}`,
        handleOf(owner),
      );
    }
  }
  return fields;
}

async function storeImages(
  { profile, folder }: ArchivedAccount,
  owner: UserId,
  importer: ItemImporter,
  context: NamedContext,
): Promise<ProfileImages> {
  const images: ProfileImages = {};
  for (const purpose of profileImageKinds) {
    const name = profile[purpose];
    if (!name) continue;
    const uploader = await context.openUploader?.();
    try {
      if (uploader) images[purpose] = await uploader.upload(owner, await folder.findImage(name), {}, purpose);
      else importer.skipItem('profile pictures, because this node has no STARLING_MEDIA', name);
    } catch (error) {
      if (!(error instanceof MediaError) || error.code === 'media-unavailable') throw error;
      importer.skipItem('profile pictures that are missing, damaged or too large', name);
    }
  }
  return images;
}
