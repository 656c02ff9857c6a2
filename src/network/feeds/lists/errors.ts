import { limits } from '../../../config/limits.ts';

export const listErrors = {
  'list-not-found': 'You have no such list.',
  'too-many-lists': `You can have at most ${limits.listsMax} lists: delete another one first.`,
  'too-many-list-members': `A list has at most ${limits.listMembersMax} people: take somebody out first.`,
  'member-not-followed': 'Only people whom you follow can be in your lists.',
  'title-invalid': `The name of a list has 1 to ${limits.listTitleLengthMax} characters.`,
};
