/** Why an overload lasts although its cause is over: the visitors repeat their requests. Pure. */
import { pluralise } from "../../shared/plural.ts";
import type { NodeReason, Scene } from "../../shared/story/storyteller.ts";
import { formatThousands, usPerSecond } from "../../shared/units.ts";
import { requestMessage } from "../common/http/contract.ts";
import { lastSecondText } from "../common/http/story.ts";
import { reasonAt } from "../common/story.ts";
import { retryTimer } from "./crowd.ts";

/** From this share of the requests, retries are worth naming. */
const retryRatioMin = 1 / 3;

/** @returns none unless retries are a large part of what the request's crowd sends */
export function retryReasons({ plan, log, request, nodesOf }: Scene, atUs: number): readonly NodeReason[] {
	const node = request?.asker ?? "";
	if (!nodesOf("crowd").includes(node)) return [];
	const range = { fromUs: atUs - usPerSecond + 1, toUs: atUs };
	const sentCount = log.messages(range, requestMessage).filter(({ from }) => from === node).length;
	const retryCount = log
		.events(range, "timerFired")
		.filter((timer) => timer.node === node && plan.names[Number(timer.fields.name)] === retryTimer).length;
	if (retryCount === 0 || retryCount < sentCount * retryRatioMin) return [];
	const share = `${formatThousands(retryCount)} of ${pluralise(sentCount, "request")}`;
	const detail = `${lastSecondText(atUs).toLowerCase()}, ${share} ${retryCount === 1 ? "was a retry" : "were retries"}.`;
	return [reasonAt(node, "crowd.retries", `The retries of ${node} keep the load high:`, detail)];
}
