/** UI strings for deleting and restoring the user's labs and lessons. */
import type { CallReply } from "../../../../contract/calls.ts";
import type { Material } from "../../../../contract/editor-calls.ts";
import { joinWithAnd } from "../../../../shared/command/wording.ts";

type Kind = Material["kind"];

const namedMax = 5;

/** Such as: lessons “A” and “B”. */
function nameAll(noun: string, titles: readonly string[]): string {
	const names = titles.slice(0, namedMax).map((title) => `“${title}”`);
	const others = titles.length > namedMax ? [`${titles.length - namedMax} more`] : [];
	return `${noun}${titles.length === 1 ? "" : "s"} ${joinWithAnd([...names, ...others])}`;
}

export const materialTrashStrings = {
	delete: (title: string) => `Delete ${title}`,
	confirmTitle: (title: string) => `Delete “${title}”?`,
	uses: (kind: Kind, { lessons, courses }: CallReply<"editor.findUses">) =>
		[
			lessons.length === 0 ? [] : `The ${nameAll("lesson", lessons)} cannot be opened without this ${kind}.`,
			courses.length === 0 ? [] : `This ${kind} is part of the ${nameAll("course", courses)}.`,
			`You can restore the ${kind} later, under Deleted ${kind}s.`,
		]
			.flat()
			.join(" "),
	confirm: (kind: Kind) => `Delete the ${kind}`,
	deleted: (title: string) => `“${title}” is in the trash.`,
	heading: (kind: Kind, count: number) => `Deleted ${kind}s (${count})`,
	restore: "Restore",
	restoreItem: (title: string) => `Restore ${title}`,
	restored: (title: string) => `“${title}” is back in your library.`,
} as const;
