/**
 * Repairs options whose hyphens a web page has turned into a dash. Gossip Glomers' challenge 6c has `–-nemesis`, which
 * Maelstrom passes to the program, so that the test runs without faults. Pure.
 */

const dashes = /^(?:[\u2013\u2014]-?|-[\u2013\u2014])(?=[a-z])/;

export interface RepairedArguments {
	readonly args: readonly string[];
	readonly notes: readonly string[];
}

/** Leaves alone the words after `--`, and those that would be no option. @param optionNames such as `--seed` */
export function repairDashes(given: readonly string[], optionNames: readonly string[]): RepairedArguments {
	const end = given.includes("--") ? given.indexOf("--") : given.length;
	const args = given.map((word, index) => {
		const repaired = word.replace(dashes, "--");
		return index < end && optionNames.includes(repaired) ? repaired : word;
	});
	const notes = args.flatMap((word, index) =>
		word === given[index] ? [] : [`${given[index]} has a dash in place of a hyphen, and was read as ${word}.`],
	);
	return { args, notes };
}
