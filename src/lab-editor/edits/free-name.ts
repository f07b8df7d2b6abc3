/** Names for new entries. Pure. */

/** The stem, or else the stem with the first number from 2 that is free. */
export function freeName(stem: string, isTaken: (name: string) => boolean): string {
	let name = stem;
	for (let number = 2; isTaken(name); number++) name = `${stem}-${number}`;
	return name;
}
