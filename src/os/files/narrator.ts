/** Tells when files lack replicas, have them again or are lost, as the stewards see it, and which are unreadable. Pure. */

import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Narrator, Telling } from "../../shared/narration/narration.ts";
import { RecentMap } from "../../shared/narration/recent-map.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { usPerSecond } from "../../shared/units.ts";
import { blocksServiceName, stewardServiceName } from "./blocks/block-server.ts";
import { blockStated, checkpointFolder } from "./fact-names.ts";
import { FileLossNarration } from "./loss-narration.ts";

type Health = Extract<FactValue<typeof blockStated>, { readonly path: string }>;

const togetherUs = 2 * usPerSecond;

function fileTelling({ state, standing, wanted, why }: Health, before: Health["state"]): Omit<Telling, "topic"> {
	if (state === "lost")
		return {
			tone: "problem",
			importance: "major",
			text: `the steward considered ${who} lost`,
			detail: why[0] === undefined ? "" : ` (${why[0]})`,
			label: `${who} lost`,
		};
	if (state === "whole")
		return { tone: "recovery", text: `the steward counted all replicas of ${who} again`, label: `${who} repaired` };
	return {
		tone: before === "lost" ? "recovery" : "problem",
		text:
			before === "lost" ? `the steward found ${who} readable again` : `the steward found replicas of ${who} missing`,
		detail: `: one block had ${standing} of ${wanted}`,
		label: `${who} lacks replicas`,
	};
}

/** A file is as healthy as the worst block of its current version. */
function narrateFileHealth(run: Narration, files: FileLossNarration): void {
	const paths = new RecentMap<string, string>();
	/** By path, the blocks that are not whole. */
	const harmed = new RecentMap<string, Map<string, Health["state"]>>();
	const stateOf = (blocks: ReadonlyMap<string, Health["state"]>): Health["state"] =>
		blocks.size === 0 ? "whole" : [...blocks.values()].includes("lost") ? "lost" : "thin";
	run.onFact(blockStated, (health) => {
		if ("gone" in health) {
			harmed.get(paths.get(health.key) ?? "")?.delete(health.key);
			return;
		}
		if (files.isRetired(health.key)) return;
		paths.set(health.key, health.path);
		const blocks = harmed.get(health.path) ?? new RecentMap<string, Health["state"]>();
		harmed.set(health.path, blocks);
		for (const block of blocks.keys()) if (files.isRetired(block)) blocks.delete(block);
		const before = stateOf(blocks);
		if (health.state === "whole") blocks.delete(health.key);
		else blocks.set(health.key, health.state);
		if (stateOf(blocks) === before || stateOf(blocks) !== health.state) return;
		// A job writes and removes many checkpoints, and only a lost one matters to it.
		if (health.path.startsWith(checkpointFolder) && health.state !== "lost") return;
		run.tell({
			topic: "changes of files' replicas",
			subject: health.path,
			subjectNoun: "files",
			togetherUs,
			...fileTelling(health, before),
		});
	});
}

/** Reports by name each file that a user cannot read. */
function narrateUnreadableFiles(run: Narration, files: FileLossNarration): void {
	// The shell tells the outcome of its own commands.
	const users = new Set(run.nodesOf("files-user"));
	if (users.size === 0) return;
	const spans = ["files.save", "files.open"];
	/** By client and path. */
	const unreadable = new RecentMap<string, true>();
	for (const name of spans)
		run.onSpan(name, (span, source) => {
			if (!users.has(source.node)) return;
			const { path, error } = span.attributes();
			const subject = String(path);
			const key = `${source.node} ${subject}`;
			const isUnreadable =
				error === "lost" ||
				(error === "notFound" && files.mustExist(subject, span.startedUs)) ||
				(error === "unavailable" && name === "files.open" && files.isOutOfReach(subject, source.node));
			if (isUnreadable) {
				unreadable.set(key, true);
				run.tell({
					topic: "requests for unreadable files",
					tone: "problem",
					text: `${source.name} could not open ${subject}`,
				});
			} else if (span.isOk && unreadable.delete(key)) {
				const isOpen = name === "files.open";
				run.tell({
					topic: "files in use again",
					subject,
					subjectNoun: "files",
					togetherUs,
					tone: isOpen ? "recovery" : "progress",
					text: `${source.name} ${isOpen ? `could open ${who} again` : `saved a new version of ${who}`}`,
				});
			}
		});
}

export const filesNarrator: Narrator = {
	start(run) {
		const files = new FileLossNarration(run);
		narrateUnreadableFiles(run, files);
		narrateFileHealth(run, files);
		let steward = -1;
		run.onLogEntry(stewardServiceName, ({ code }, { node }) => {
			if (code !== "stewardActive") return;
			if (steward >= 0 && steward !== node) {
				run.tell({
					topic: "changes of the steward",
					tone: "recovery",
					importance: "minor",
					text: `${who} became the active steward`,
				});
			}
			steward = node;
		});
		run.onLogEntry(blocksServiceName, (entry) => {
			if (entry.code !== "replicaLost" || entry.cause !== "corrupt") return;
			run.tell({
				topic: "corrupted replicas",
				tone: "problem",
				text: `${who} found a corrupted replica by its checksum`,
				label: "corrupted replica",
			});
		});
	},
};
