/** The server's limit on the size of a file. */
export const imageBytesMax = 16 * 1024 * 1024;
