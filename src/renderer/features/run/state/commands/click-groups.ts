/**
 * Remembers which of a branch's commands came from one click, so that Undo takes them back together. Session files do
 * not record that, so it lasts as long as the tab. No rendering.
 */
import type { ScheduledCommand } from "../../../../../shared/plan/plan.ts";
import type { RunView } from "../../../../state/contract-types.ts";
import { readStored, writeStored } from "../../../../state/session-storage.ts";

type Branch = Pick<RunView, "session" | "branch">;
/** A user's commands, oldest first. */
type Commands = readonly ScheduledCommand[];

const storageKey = "quorate.clickGroups";
const followersMax = 2_000;

/** The same line can be given twice at one time, so an id includes the number of its occurrence. */
function idsOf({ session, branch }: Branch, commands: Commands): readonly string[] {
	const counts = new Map<string, number>();
	return commands.map(({ atUs, line }) => {
		const key = JSON.stringify([session, branch, atUs, line]);
		counts.set(key, (counts.get(key) ?? 0) + 1);
		return `${key}${counts.get(key)}`;
	});
}

export class ClickGroups {
	/** The ids of the commands that followed another of their click. Read on first use, when the tab's scope is known. */
	#stored: ReadonlySet<string> | undefined;

	get #followers(): ReadonlySet<string> {
		this.#stored ??= new Set(readStored(storageKey)?.split("\n"));
		return this.#stored;
	}

	/** @param logged may lack the click's commands, if they are planned for later */
	add(branch: Branch, { click, logged }: { readonly click: Commands; readonly logged: Commands }): void {
		const idOf = (command: ScheduledCommand): readonly string[] => {
			const same = logged.filter(({ atUs, line }) => atUs === command.atUs && line === command.line);
			return idsOf(branch, same.length > 0 ? same : [command]).slice(-1);
		};
		this.#remember(click.slice(1).flatMap(idOf));
	}

	/** @param kept the parent's commands that the new branch has too */
	inherit({ parent, child }: { readonly parent: Branch; readonly child: Branch }, kept: Commands): void {
		const isFollower = idsOf(parent, kept).map((id) => this.#followers.has(id));
		this.#remember(idsOf(child, kept).filter((_, index) => isFollower[index]));
	}

	/** The index at which the last click begins. */
	lastClickStart(branch: Branch, commands: Commands): number {
		return Math.max(
			0,
			idsOf(branch, commands).findLastIndex((id) => !this.#followers.has(id)),
		);
	}

	#remember(ids: readonly string[]): void {
		if (ids.length === 0) return;
		const followers = [...this.#followers, ...ids].slice(-followersMax);
		this.#stored = new Set(followers);
		writeStored(storageKey, followers.join("\n"));
	}
}

export const clickGroups = new ClickGroups();
