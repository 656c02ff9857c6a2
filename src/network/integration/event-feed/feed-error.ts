/** The consumer's request is invalid, so repeating it cannot help. */
export class FeedError extends Error {
  readonly code: 'BAD_USER_INPUT' | 'CURSOR_INVALID';
  override readonly name = 'FeedError';
  constructor(code: FeedError['code'], message: string) {
    super(message);
    this.code = code;
  }
}
