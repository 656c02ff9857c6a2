/** True of every site, whatever its operators add. The page on privacy says it with scripts and without. */
export const whatIsKept = [
  'Your profile, posts, likes and follows are public. Your e-mail address, bookmarks, mutes and list of blocks are not.',
  'A post for followers is read by them, and by whom it answers or mentions. Moderators see it if it is reported, and the operators can read all that is stored.',
  'Only the people in a conversation get its messages. They are not encrypted end to end: the operators of this server could read them.',
  'Your browser keeps your session and your settings. These pages load no advertising and no scripts of others.',
  'In the settings you can export your data and delete your account. What you delete disappears from the site, but stays in its log and backups until the operators remove it.',
] as const;
