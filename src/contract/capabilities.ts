/** The capabilities that a host may lack. The installed Quorate has them all. Pure. */
import { joinWithAnd } from "../shared/command/wording.ts";
import { type Infer, z } from "../shared/encoding/schema.ts";

export const capability = z.enum([
	"nodeThreads",
	"python",
	"modules",
	"processes",
	"marking",
	"libraryFolder",
	"commandLine",
	"storage",
]);
export type Capability = Infer<typeof capability>;

export const replayLacks: readonly Capability[] = capability.options;
export const pageLacks: readonly Capability[] = replayLacks.filter((name) => name !== "storage");

const capabilityNames: { readonly [Name in Capability]: string } = {
	nodeThreads: "a thread for each node",
	python: "Python",
	modules: "WebAssembly modules",
	processes: "real processes",
	marking: "the tools for marking",
	libraryFolder: "a folder on your computer",
	commandLine: "the command line",
	storage: "a place to save your work",
};

/**
 * @param subject such as "This run"
 * @returns a sentence about the needs that the host does not meet; null if it meets all
 */
export function describeUnmetNeeds(
	subject: string,
	{ needs = [], lacks }: { readonly needs?: readonly Capability[] | undefined; readonly lacks: readonly Capability[] },
): string | null {
	const names = lacks.filter((name) => needs.includes(name)).map((name) => capabilityNames[name]);
	return names.length === 0 ? null : `${subject} needs ${joinWithAnd(names)}, which only the installed Quorate has.`;
}

export function replayWarning(needs: readonly Capability[] | undefined): string | null {
	const unmet = describeUnmetNeeds("This run", { needs, lacks: replayLacks });
	return unmet === null ? null : `${unmet} The replay can play and step through it, but cannot explain it or branch.`;
}
