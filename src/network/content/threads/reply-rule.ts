// The API spells reply rules in upper case, and events spell them in lower case.

export const replyRuleByName = { EVERYBODY: 'everybody', FOLLOWED: 'followed', MENTIONED: 'mentioned', NOBODY: 'nobody' } as const;
export const replyRuleNames = { everybody: 'EVERYBODY', followed: 'FOLLOWED', mentioned: 'MENTIONED', nobody: 'NOBODY' } as const;
