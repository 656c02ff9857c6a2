/** The moderation actions that remove parts of a profile. */
export const profileMeasures = ['REMOVE_AVATAR', 'REMOVE_HEADER', 'CLEAR_PROFILE'] as const;

/** The moderation actions that penalize a user, and can be appealed. */
export const strikeMeasures = [...profileMeasures, 'WARN', 'DELETE', 'LIMIT', 'SUSPEND'] as const;
