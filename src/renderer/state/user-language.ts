/** The user's preferred language. `navigator.language` is pinned to English for libraries (drawing/language.ts). */
export const userLanguage = (): string => navigator.languages[0]?.slice(0, 35) ?? "en";
