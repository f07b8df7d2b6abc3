/** A service does not rely on data that a full disk has refused. */
import { expect, test } from "vitest";
import { Forgotten } from "../../../src/os/common/journal/forgotten.ts";
import { stripesPlaced } from "../../../src/os/drives/fact-names.ts";
import { versionsStored } from "../../../src/os/quorum-store/fact-names.ts";
import { HashRing } from "../../../src/shared/hashing/hash-ring.ts";
import { service } from "../../support/kernel/tiny-plan.ts";
import { runCluster } from "../../support/runs/cluster-run.ts";
import { DriveRun, dayUs } from "../../support/services/drive-run.ts";
import { quorumStores, runQuorum } from "../../support/services/quorum-run.ts";

const second = 1_000_000;

test("anti-entropy restores the versions that a quorum replica could not store", () => {
	const [owner] = new HashRing(quorumStores, 32).preference("cart-1");
	const story = [
		[300_000, `fill disk ${owner}`],
		[1_500_000, `free disk ${owner}`],
	] as const;
	const run = runQuorum({
		story,
		store: { readRepair: "off" },
		client: { carts: 1, lasts: "1s" },
		untilUs: 3 * second,
	});
	expect(run.list.of("diskFailed", owner).length).toBeGreaterThan(0);
	expect(run.facts(versionsStored, owner).at(-1)?.atUs).toBeGreaterThan(1_500_000);
	expect(run.violations).toEqual([]);
});

test("a wiped node stays out of votes until it has stored how far its lost promises reach", () => {
	const voter = service("voter", ["voter.ready", "voter.pause"], (ctx) => ({
		*boot() {
			const forgotten = new Forgotten(ctx, "forgotten");
			const pause = () => ctx.sleep(100_000, "voter.pause");
			function* ask() {
				yield* pause();
				return 7;
			}
			yield* forgotten.findOut(ask, pause);
			ctx.fact("voter.ready", forgotten.upTo);
		},
	}));
	const story = [
		...["crash", "wipe", "fill disk", "restart"].map((verb) => [second, `${verb} n1`] as const),
		[2 * second, "free disk n1"] as const,
	];
	const run = runCluster([voter], { nodes: { n1: { services: ["voter"] } }, story, untilUs: 3 * second }, 1);
	const afterWipe = run.facts("voter.ready").filter(({ atUs }) => atUs >= second);
	expect(afterWipe).toMatchObject([{ body: 7 }]);
	expect(afterWipe[0]?.atUs).toBeGreaterThan(2 * second);
});

test("the drives coordinator stops if it cannot store its placement", () => {
	const run = new DriveRun({ story: [[0, "fill disk boss"]], untilUs: dayUs, collectEvents: true });
	expect(run.exceptions).toEqual([expect.stringMatching(/: full$/)]);
	expect(run.list.facts(stripesPlaced)).toEqual([]);
});
