/** Increment this in any release that changes a table or its meaning. Nodes then rebuild the read models alongside the old ones. */
export const tablesVersion = 9;

/** The PostgreSQL schema that queries read. */
export const live = `network${tablesVersion}`;
