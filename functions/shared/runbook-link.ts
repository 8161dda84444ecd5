/** The runbook section for all failures that are not in the error catalogue. */
export const otherErrorSection = 'Another error';

/** The runbook section on what to do after a separation. */
export const rebuildSection = 'Rebuild after a separation';
