import { limits } from '../../../config/limits.ts';

export const editErrors = {
  'too-many-edits': `A post can be edited ${limits.editsMax} times. Write a new one.`,
  'edited-meanwhile': 'This post is being edited elsewhere. Try again.',
  'cannot-edit-others': 'Only its author can edit a post.',
};
