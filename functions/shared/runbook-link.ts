/** The section on all failures that our error catalogue does not name. */
export const anotherError = 'Another error';

/** The section on what people must do after a separation. */
export const rebuilding = 'Rebuild after a separation';
