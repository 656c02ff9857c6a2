import type { UserId } from '../../../events/ids.ts';

export interface OfferedChannels {
  readonly openIds: readonly UserId[];
  readonly privateIds: readonly UserId[];
}

/** What a sign-up needs from channels, which belong to a later area. */
export interface FirstChannels {
  /** @throws {LogUnavailable} */
  findDefaults(): Promise<readonly UserId[]>;
  /** Returns those of the channels that the user can include in an invitation now. */
  findOffered(issuerId: UserId | null, channelIds: readonly UserId[]): Promise<OfferedChannels>;
  /** Like `findOffered`, for an invitation that is being used. `code` must be normalized. */
  findStillOffered(issuerId: UserId, channelIds: readonly UserId[], code: string): Promise<OfferedChannels>;
  /**
   * Takes a use of the channel's link for someone who is about to sign up. A retry takes no second one. Returns false if none is left.
   * @throws TIMEOUT, OVERLOADED
   */
  useLink(channelId: UserId, code: string, userId: UserId): Promise<boolean>;
  hasPrivate(channelIds: readonly UserId[]): Promise<boolean>;
  /** Admits a new member to the private channels of their invitation. If it fails, a job does so. */
  admitGuest(userId: UserId): Promise<void>;
}
