export const threadErrors = {
  'not-your-thread': 'Only who began a thread can say who may answer.',
  'answers-closed': 'Who began this thread has limited who may answer.',
  'cannot-hide-answer': 'You can hide answers below your own posts, and show again those that you have hidden.',
};
