/** An expected operation failure. The command prints the message for the operator and exits with code 1. */
export class OperationFailed extends Error {
  readonly code: string;
  override readonly name = 'OperationFailed';
  constructor(code: string, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
