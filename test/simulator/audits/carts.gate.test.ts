import { test } from "vitest";
import type { CartContent, CartRequest } from "../../../src/os/carts/contract.ts";
import { requestMessage } from "../../../src/os/common/http/contract.ts";
import { registry } from "../../../src/os/registry.ts";
import { firstSeeds } from "../../support/depth.ts";
import { tinyPlan } from "../../support/kernel/tiny-plan.ts";
import type { Config, Scenario } from "../../support/runs/cluster-run.ts";
import { fastFilesConfig } from "../../support/services/files-run.ts";
import { type Audit, AuditedRun, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const stores = ["s1", "s2", "s3"];
const servers = ["web1", "web2"];

function audit({ server, tabs, story }: { server: Config; tabs: number; story: Scenario }, seed: number): Audit {
	// With one try, each call is a whole request.
	const shoppers = { target: servers, shoppers: 2, tabs, tries: 1, arrive: "1s", think: "200ms", timeout: "300ms" };
	const nodes = Object.fromEntries([
		...stores.map((name) => [name, { services: [{ service: "store", config: fastFilesConfig.store }] }]),
		...servers.map((name) => [name, { services: [{ service: "cart-server", config: server }] }]),
		["people", { services: [{ service: "shoppers", config: shoppers }] }],
	]);
	const run = new AuditedRun(tinyPlan({ nodes, story, untilUs: 4_000_000 }, registry), registry, seed).finish();
	const answers = run
		.exchanges<{ content: CartRequest }, { status: number; content: CartContent }>(requestMessage)
		.flatMap(({ request, reply, ...times }) =>
			reply?.status === 200 ? [{ ...request.content, ...reply.content, ...times }] : [],
		);
	const lost = answers.flatMap(({ cart, item, returnedUs }) =>
		answers
			.filter((later) => later.cart === cart && later.calledUs >= returnedUs)
			.filter(({ items }) => item !== undefined && !items.includes(item))
			.map((later) => `${later.by} showed ${cart} without ${item} at ${later.returnedUs}us`),
	);
	return { run, evidence: { "carts.nothingLost": lost } };
}

test("carts.nothingLost fails exactly if a reply lacks an item that was confirmed before its request", () => {
	expectAgreement(firstSeeds(30, 300), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: [...stores, ...servers, "people", "people"],
			copies: stores,
			aims: [...aimsAt(stores, "facts raft.committed"), ...aimsAt(servers, "facts carts.kept")],
			fromUs: 500_000,
			untilUs: 2_500_000,
		});
		const server = dice.pick<Config>([{}, { carts: "memory" }, { write: "last-writer-wins" }]);
		return audit({ server, tabs: dice.pick([1, 2]), story }, seed);
	});
});
