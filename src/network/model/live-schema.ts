/** Rises with each release that changes a table or its meaning. Nodes then build the read models again, beside the old ones. */
export const tablesVersion = 5;

/** The schema of PostgreSQL that queries read. */
export const live = `network${tablesVersion}`;
