import type { Handle } from '../../platform/handle.ts';
import type { Filter } from '../../network/graph/filters/filter.ts';
import type { ReplyPolicy } from '../../network/feeds/lists/events.ts';
import type { ProfileDetails } from '../../network/identity/accounts/profile-details.ts';
import type { Folder } from '../folders/folder.ts';
import type { FileUser } from '../users.ts';
import type { FollowOptionsByHandle } from './addresses-file.ts';

export interface Profile extends ProfileDetails {
  readonly name: string;
  readonly bio: string;
  /** Paths inside the archive. */
  readonly avatar?: string | undefined;
  readonly header?: string | undefined;
}

/** The contents of an archive other than posts. All handles refer to the archive's original server. */
export interface AccountData {
  /** Absent if the archive does not say whether the account was private. */
  readonly locked?: boolean;
  readonly profile: Profile;
  /** Members by list title. */
  readonly lists: ReadonlyMap<string, ReadonlySet<Handle>>;
  readonly listReplyPolicies: ReadonlyMap<string, ReplyPolicy | undefined>;
  readonly filters: readonly Filter[];
  readonly tags: readonly string[];
  readonly following: readonly Handle[];
  readonly followOptions: FollowOptionsByHandle;
  /** Only newer Starling exports list followers. */
  readonly followers?: ReadonlySet<Handle>;
  readonly blocked: readonly Handle[];
  /** `until` is in milliseconds since the epoch. */
  readonly muted: readonly { readonly handle: Handle; readonly until: number | undefined }[];
  readonly mutedWords: readonly { readonly word: string; readonly until: number | undefined }[];
  /** Post ids on the original server. */
  readonly pins: readonly string[];
  readonly hiddenReplies: readonly string[];
}

export interface Origin {
  readonly folder: Folder;
  readonly network: 'twitter' | 'starling' | 'activitypub' | 'api';
  readonly server: string | undefined;
  /** The owner's id on a server where a username can pass to someone else. */
  readonly accountId?: string | undefined;
  /** From `siteIdOf`. It takes the place of `server` in the owner's identity. */
  readonly siteId?: string | undefined;
}

export interface ArchivedAccount extends AccountData, Origin {
  readonly owner: FileUser;
  /** The owner's handle on the original server. */
  readonly formerName: string | undefined;
}

export const emptyAccount: AccountData = {
  profile: { name: '', bio: '' },
  lists: new Map(),
  listReplyPolicies: new Map(),
  filters: [],
  tags: [],
  following: [],
  followOptions: new Map(),
  blocked: [],
  muted: [],
  mutedWords: [],
  pins: [],
  hiddenReplies: [],
};
