/** Tells when files lack replicas, have them again or are lost, as the stewards see it. Pure. */

import type { FactValue } from "../../shared/fact.ts";
import type { Narration, Narrator, Telling } from "../../shared/overview/narration.ts";
import { RecentMap } from "../../shared/overview/recent-map.ts";
import { who } from "../../shared/overview/turning-point.ts";
import { usPerSecond } from "../../shared/units.ts";
import { narrateRequests } from "../common/request-narration.ts";
import { checkpointFolder } from "../jobs/checkpoints.ts";
import { blocksServiceName, stewardServiceName } from "./blocks/block-server.ts";
import { blockStated } from "./fact-names.ts";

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

/** A file is as healthy as its worst block. */
function narrateFileHealth(run: Narration): void {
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
		paths.set(health.key, health.path);
		const blocks = harmed.get(health.path) ?? new RecentMap<string, Health["state"]>();
		harmed.set(health.path, blocks);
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

export const filesNarrator: Narrator = {
	services: [stewardServiceName, blocksServiceName, "files-user"],
	start(run) {
		narrateFileHealth(run);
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
		// The shell tells the outcome of its own commands.
		if (run.nodesOf("files-user").length > 0)
			narrateRequests(run, { spans: ["files.save", "files.open"], noun: ["file request", "file requests"] });
	},
};
