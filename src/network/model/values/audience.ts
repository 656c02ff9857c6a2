// The audiences of a post. "Who can read a post" in CONTRIBUTING.md lists what a new one needs.

/** Every audience that is narrower than everyone, by the name that `PostDetails.visibility` stores. */
export const restrictedAudiences = ['followers', 'channel'] as const;
export type RestrictedAudience = (typeof restrictedAudiences)[number];

/**
 * An audience that other servers, archives and Mastodon apps cannot express. They would mistake such a post for a followers-only one, so it
 * is not federated, is exported separately, and cannot be redrafted by accident.
 */
export type CustomAudience = Exclude<RestrictedAudience, 'followers'>;

export const isRestrictedAudience = (name: unknown): name is RestrictedAudience => restrictedAudiences.some((each) => each === name);

/** Takes `PostDetails.visibility` or `PostRow.restrictedTo`. */
export const isCustomAudience = (name: RestrictedAudience | 'unlisted' | undefined): name is CustomAudience =>
  name !== undefined && name !== 'unlisted' && name !== 'followers';

/** How SQL recognizes each custom audience in a row of `posts`, and in a row of `entries`, which outlives its post. The first match counts. */
const conditions: Readonly<Record<CustomAudience, (row: string) => string>> = {
  channel: (row) => `${row}.channel_id is not null`,
};

/** An SQL condition on a row of `posts` or `entries`. */
export const hasCustomAudience = (row: string): string =>
  `(${Object.values(conditions)
    .map((condition) => condition(row))
    .join(' or ')})`;

/** An SQL expression for each audience. */
export type ByAudience = Readonly<Record<RestrictedAudience | 'everyone', string>>;

/** An SQL expression on a row of `posts`, which has the value for the post's audience. */
export function byAudience(post: string, values: ByAudience): string {
  const custom = Object.entries(conditions).map(([name, condition]) => `when ${condition(post)} then ${values[name as CustomAudience]}`);
  return `(case when not ${post}.closed then ${values.everyone} ${custom.join(' ')} else ${values.followers} end)`;
}

/** The SQL expression for `PostRow.restrictedTo`. */
export function restrictedToSql(post: string): string {
  const names = Object.fromEntries(restrictedAudiences.map((name) => [name, `'${name}'`])) as Record<RestrictedAudience, string>;
  return byAudience(post, { everyone: 'null', ...names });
}

/** The SQL expression for `PostDetails.visibility`. */
export const visibilitySql = (post: string): string => `coalesce(${restrictedToSql(post)}, case when ${post}.unlisted then 'unlisted' end)`;
