/** The runbook section for all failures that are not in the error catalogue. */
export const anotherError = 'Another error';

/** The runbook section on what to do after a separation. */
export const rebuilding = 'Rebuild after a separation';
