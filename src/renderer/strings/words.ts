/** Text helpers for UI strings: pluralisation and punctuation. */

export const plural = (count: number, singular: string, pluralForm = `${singular}s`): string =>
	`${count.toLocaleString("en")} ${count === 1 ? singular : pluralForm}`;

/** Adds a full stop. Does not capitalise, because the text may start with a node name. */
export const sentence = (reason: string): string => `${reason}.`;
