/** An expected job failure. The command prints the message for the operator and exits with code 1. */
export class JobFailed extends Error {
  readonly code: string;
  override readonly name = 'JobFailed';
  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
