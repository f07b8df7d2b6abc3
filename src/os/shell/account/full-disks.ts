/** Tells the status sentence when the one computer's disks are too full for any file. Pure. */
import type { Narration } from "../../../shared/narration/narration.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import { isRunning } from "../../common/work.ts";
import { readStewardConfig } from "../../files/config.ts";
import { drivesStated } from "../../files/fact-names.ts";
import { isFull, machinesNeeded } from "../../files/free-space.ts";

export function watchFullDisks(run: Narration): void {
	const [steward] = instancesOf(run.plan, "files-steward");
	if (steward === undefined) return;
	const neededCount = machinesNeeded(readStewardConfig(steward.config).settings);
	const machines = run.nodesOf("files-blocks");
	const fullMachines = new Set<number>();
	run.onFact(drivesStated, ({ drives }, { node }) => {
		const working = drives.flatMap(({ used, capacity, isDead }) => (isDead ? [] : { free: capacity - used }));
		const hasNoRoom = working.length > 0 && isFull(working);
		if (hasNoRoom === fullMachines.has(node)) return;
		if (hasNoRoom) fullMachines.add(node);
		else fullMachines.delete(node);
		run.checkReasons();
	});
	run.watchQuorum(() => {
		if (fullMachines.size === 0) return null;
		const running = machines.filter((node) => isRunning(run, node));
		const withRoom = running.filter((node) => !fullMachines.has(node));
		if (running.length < neededCount || withRoom.length >= neededCount) return null;
		return { text: "there is no space left to save a file", isTotal: false, members: machines, lacksSpace: true };
	});
}
