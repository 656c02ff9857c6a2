/** A job cannot go on. The message is for the operator: the command shows it and exits with 1. */
export class JobFailed extends Error {
  readonly code: string;
  override readonly name = 'JobFailed';
  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
