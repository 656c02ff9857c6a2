export const costlyFiles: readonly (readonly string[])[] = [[], [], [], []];
