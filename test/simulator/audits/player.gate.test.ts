import { test } from "vitest";
import type { Message } from "../../../src/core/node-api.ts";
import { contentFor, contentSum } from "../../../src/os/common/content.ts";
import { type HttpRequest, requestMessage } from "../../../src/os/common/http/contract.ts";
import { parseFilmPath } from "../../../src/os/edge/contract.ts";
import { nameServiceDefinition } from "../../../src/os/edge/name-service.ts";
import { Playback } from "../../../src/os/edge/playback.ts";
import { playerDefinition } from "../../../src/os/edge/player.ts";
import { encode } from "../../../src/shared/codec.ts";
import { firstSeeds } from "../../support/depth.ts";
import { registryOf, service, tinyPlan } from "../../support/kernel/tiny-plan.ts";
import { AuditedRun, afterEachCall, expectAgreement } from "./audit.ts";
import { aimsAt, randomFaults } from "./random-faults.ts";

const doors = ["a-door", "b-door"];
const [segments, segmentBytes, segmentUs] = [8, 100, 500_000];
const staleSegment = 5;

/** Serves the film. No setting violates the check, so a stale server has another segment, and a manifest that fits it. */
const door = service("door", [requestMessage], (ctx, isStale: boolean) => {
	const contents = Array.from({ length: segments }, (_, segment) =>
		contentFor(isStale && segment === staleSegment ? "old" : "movie", segment, segmentBytes),
	);
	const manifest = encode({ segments, segmentUs, segmentBytes, checksums: contents.map(contentSum), poorer: [] });
	return {
		on: {
			[requestMessage](message: Message<HttpRequest>) {
				const part = parseFilmPath(message.body.path)?.part;
				const data = typeof part === "number" ? (contents[part] ?? null) : manifest;
				ctx.reply(message, { status: 200, content: { data, hops: [] } });
			},
		},
	};
});
const registry = registryOf(playerDefinition, nameServiceDefinition, door);

test("player.trueFilm fails exactly if a playback reaches a stale segment", () => {
	const trueChecksum = contentSum(contentFor("movie", staleSegment, segmentBytes));
	expectAgreement(firstSeeds(20, 400), (dice, seed) => {
		const story = randomFaults(dice, {
			nodes: ["laptop", "names", ...doors],
			copies: doors,
			aims: aimsAt(doors, "count messageDelivered"),
			fromUs: 100_000,
			untilUs: 5_000_000,
			durationUsMax: 2_000_000,
		});
		const doorIn = (region: number) => ({ region, services: [{ service: "door", config: dice.pick([false, true]) }] });
		const names = { servers: "*-door", healthPeriod: "200ms", ttl: "1s" };
		const nodes = {
			laptop: { region: 0, services: [{ service: "player", config: { autoplay: "movie", autoplayAfter: "1s" } }] },
			names: { region: 1, services: [{ service: "name-service", config: names }] },
			"a-door": doorIn(0),
			"b-door": doorIn(1),
		};
		const plan = tinyPlan({ nodes, regions: ["chicago", "ohio"], story, untilUs: 8_000_000 }, registry);
		const run = new AuditedRun(plan, registry, seed);
		const playbacks: Playback[] = [];
		afterEachCall(Playback.prototype, "begin", (playback) => playbacks.push(playback));
		run.finish();
		const staleFromUs = staleSegment * segmentUs;
		const stale = playbacks
			.filter(
				({ positionUs, phase }) => positionUs > staleFromUs || (positionUs === staleFromUs && phase === "playing"),
			)
			.filter(({ manifest }) => manifest?.checksums[staleSegment] !== trueChecksum);
		return { run, evidence: { "player.trueFilm": stale.map(({ positionUs }) => `it played up to ${positionUs}us`) } };
	});
});
