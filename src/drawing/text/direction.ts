/** The writing direction of a text that a user has written. Pure. */

const rightToLeftLetter = /[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}]/u;

/** By its first letter, as `dir="auto"` decides. */
export function isRightToLeft(text: string): boolean {
	return rightToLeftLetter.test(/\p{L}/u.exec(text)?.[0] ?? "");
}

/** An embedding or override in a user's text, such as a file's name, would also reverse the label's own words. */
export const withoutOverrides = (text: string): string => text.replaceAll(/[\u202a-\u202e]/g, "");
