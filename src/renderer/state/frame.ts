/** Detects that the page is embedded in another page, such as a learning platform's. */

/** Also works across origins and in a sandbox, where `frameElement` is null. */
export const isFramed = (): boolean => window.self !== window.top;
