/** The files are valid, but the system rejected a command or did not reply. The message tells the operator what to do. */
export class ImportFailed extends Error {
  readonly code: 'REFUSED' | 'NO_ANSWER' | 'LOG_UNAVAILABLE';
  override readonly name = 'ImportFailed';
  constructor(code: ImportFailed['code'], message: string) {
    super(message);
    this.code = code;
  }
}
