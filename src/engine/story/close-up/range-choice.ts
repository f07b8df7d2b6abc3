/** Chooses the messages of a range. Kinds are left out whole, so that no drawn call seems to lack its answer. Pure. */
import { groupBy } from "../../../shared/group-by.ts";
import { arrowsMax, bundlesOf, fits, takeFitting } from "./bundles.ts";
import { askerOf, type Message, roundOf } from "./message.ts";

export interface Traffic {
	isRoutine(message: Message): boolean;
	isClient(node: number): boolean;
}

type Group = readonly Message[];

/** Zooming in cannot part messages that are sent at so few times. */
const inseparableTimesMax = 2;
/** Both ends of a cut link can have a heartbeat that reaches nobody. */
const unheardSendersMax = 2;

export const isTelling = (message: Message, { isRoutine }: Pick<Traffic, "isRoutine">): boolean =>
	!isRoutine(message) && (!message.isBare || message.logged.fate === "lost");

/** The servers' before the clients', then the decisive ones, and then the rarest first. */
function kindsOf(messages: Group, { isClient }: Traffic): readonly Group[] {
	const isOfClients = (kind: Group): boolean => kind.some((message) => isClient(askerOf(message)));
	const isPreliminary = (kind: Group): boolean => kind.some(({ words }) => words.isPreliminary);
	return groupBy(messages, ({ kind }) => kind).sort(
		(a, b) =>
			Number(isOfClients(a)) - Number(isOfClients(b)) ||
			Number(isPreliminary(a)) - Number(isPreliminary(b)) ||
			bundlesOf(a).length - bundlesOf(b).length,
	);
}

/** A routine message is news when the network first keeps it from all its receivers. */
function unheardRounds(routine: Group): readonly Group[] {
	const calls = routine.filter(({ isAnswer }) => !isAnswer);
	const unheard = groupBy(calls, roundOf).filter(
		(round) =>
			round.every(({ logged }) => logged.fate === "lost") && round.some(({ logged }) => logged.loss !== "nodeDown"),
	);
	return groupBy(unheard, ([first]) => first?.from)
		.flatMap((own) => own.slice(0, 1))
		.slice(0, unheardSendersMax);
}

/** The replication that a node begins after it has received one of the drawn requests. */
function replicationOf(drawn: Group, routine: Group): Group {
	const requests = drawn.filter(({ logged }) => logged.expectsReply && logged.fate === "delivered");
	return routine.filter((message) => {
		const { from, words, logged } = message.call ?? message;
		const isCause = (request: Message): boolean => request.to === from && request.logged.index < logged.index;
		return words.isReplication === true && requests.some(isCause);
	});
}

/** If only the number of lanes is in the way, or one wide broadcast, the first messages stand for all. */
function takeFirst(messages: Group): Group {
	const timesUs = new Set(messages.map((message) => (message.call ?? message).logged.atUs));
	const isFew = bundlesOf(messages).length <= arrowsMax || timesUs.size <= inseparableTimesMax;
	return isFew ? takeFitting(groupBy(messages, (message) => message.call ?? message)) : [];
}

/** Empty if the range has too many. Routine traffic is drawn only if there is no other. */
export function chooseMessages(messages: Group, traffic: Traffic): Group {
	const telling = messages.filter((message) => isTelling(message, traffic));
	const candidates = telling.length > 0 ? telling : messages;
	const [mainKind, ...others] = kindsOf(candidates, traffic).filter(fits);
	if (mainKind === undefined) return takeFirst(candidates);
	const routine = messages.filter(traffic.isRoutine);
	const drawn = [...takeFitting([mainKind, ...(telling.length > 0 ? unheardRounds(routine) : [])])];
	for (const kind of others) {
		if (!fits([...drawn, ...kind])) break;
		drawn.push(...kind);
	}
	return takeFitting([drawn, replicationOf(drawn, routine)]);
}

/**
 * Of the messages that are in transit when a range begins, those that are drawn too. They take no room from the range's
 * own, and bring back no kind that was left out.
 */
export function chooseEarlierMessages(
	earlier: Group,
	{ sent, drawn }: { readonly sent: Group; readonly drawn: Group },
	traffic: Traffic,
): Group {
	if (sent.length === 0) return chooseMessages(earlier, traffic);
	if (drawn.length === 0) return [];
	const omittedKinds = new Set(sent.filter((message) => !drawn.includes(message)).map(({ kind }) => kind));
	const isOnlyRoutine = !drawn.some((message) => isTelling(message, traffic));
	const wanted = earlier.filter((one) => !omittedKinds.has(one.kind) && (isOnlyRoutine || isTelling(one, traffic)));
	return takeFitting([drawn, ...kindsOf(wanted, traffic)]).slice(drawn.length);
}

/** If two nodes ask the others at the same time, as rival candidates do, the later one's arrows get a look of their own. */
export function markRival(drawn: Group): Group {
	const rounds = groupBy(drawn, roundOf)
		.filter((round) => round.some(({ call }) => call !== null))
		.filter((round) => new Set(round.flatMap(({ isAnswer, to }) => (isAnswer ? [] : to))).size > 1)
		.map((round) => {
			const { from, kind, logged } = round[0] as Message;
			const toUs = Math.max(...round.map((message) => message.logged.endUs ?? message.logged.atUs));
			return { from, kind, fromUs: logged.atUs, toUs };
		});
	const rival = rounds.find(({ from, fromUs }) =>
		rounds.some((other) => other.from !== from && other.fromUs <= fromUs && fromUs < other.toUs),
	);
	const kinds = new Set(rounds.filter(({ from }) => from === rival?.from).map(({ kind }) => kind));
	return drawn.map((message) =>
		askerOf(message) === rival?.from && kinds.has(message.kind) ? { ...message, strand: 1 } : message,
	);
}
