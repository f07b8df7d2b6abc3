/**
 * The faults that each invariant tolerates, from "Guarantees" and "Limits" in docs/reference/os. A search draws others
 * only on request, and says so if a failure needs one. The lists are positive: a new invariant or kind of fault is in
 * none of them, and `fault-models.test.ts` fails until it is. Pure.
 */
import { required } from "../shared/errors.ts";
import type { NodePlan, Plan } from "../shared/plan/plan.ts";
import type { FaultKind } from "../shared/search/fault-kinds.ts";
import { clockFaults, crashes, diskFaults, type Kinds, losses, networkFaults, stalls } from "./fault-groups.ts";
import { findUnsafeSettings } from "./unsafe-settings.ts";

interface FaultModel {
	readonly tolerates: Kinds;
	/** Kinds that are tolerated only at other nodes than these. */
	readonly exceptAt?: { readonly nodes: (plan: Plan) => readonly NodePlan[]; readonly kinds: Kinds };
}

const running =
	(...names: readonly string[]) =>
	({ nodes }: Plan): readonly NodePlan[] =>
		nodes.filter(({ services }) => services.some(({ service }) => names.includes(service)));

const anyFault: FaultModel = { tolerates: [...crashes, ...diskFaults, ...networkFaults, ...clockFaults] };
const disksSurvive: FaultModel = { tolerates: [...crashes, "fullDisk", ...networkFaults, ...clockFaults] };
const storeDisksSurvive: FaultModel = { ...anyFault, exceptAt: { nodes: running("store"), kinds: ["wipe"] } };
const reliableFifoLinks: FaultModel = { tolerates: [...stalls, ...clockFaults] };
const timelyAnswers: FaultModel = { tolerates: [...crashes, "wipe", "clock"] };
const exerciseFaults: FaultModel = { tolerates: [...crashes, ...networkFaults] };
const broadcastExerciseFaults: FaultModel = { tolerates: [...losses, "clog", "delay", "duplicate", ...clockFaults] };
const majorityExerciseFaults: FaultModel = { tolerates: [...crashes, ...networkFaults, "clock", "slowDisk"] };
const maelstromFaults: FaultModel = { tolerates: [...crashes, ...losses, ...stalls, "delay", ...clockFaults] };
const workersCrash: FaultModel = {
	...anyFault,
	exceptAt: { nodes: running("coupling-lead", "coupling-box"), kinds: [...crashes, "wipe"] },
};
const pairFaults: FaultModel = { ...anyFault, exceptAt: { nodes: running("pair-database"), kinds: ["wipe"] } };

/** By the name of the invariant. */
export const faultModels: { readonly [invariant: string]: FaultModel } = {
	"balancing.answered": { tolerates: crashes },
	"balancing.avoidsCrashed": { tolerates: crashes },
	"balancing.shared": { tolerates: crashes },
	"broadcast.answered": broadcastExerciseFaults,
	"broadcast.causalOrder": anyFault,
	"broadcast.delivered": broadcastExerciseFaults,
	"broadcast.everyoneIsTold": { tolerates: [...stalls, "delay", "duplicate", ...clockFaults] },
	"carts.nothingLost": storeDisksSurvive,
	"clock.lamportCondition": anyFault,
	"clock.noUpdateLost": anyFault,
	"clock.stampsFollowCauses": anyFault,
	"clock.vectorsExact": anyFault,
	"commit.allDecide": disksSurvive,
	"commit.atomic": anyFault,
	"commit.votesCount": anyFault,
	"coupling.finishes": workersCrash,
	"coupling.littleRedone": workersCrash,
	"coupling.rightAnswer": anyFault,
	"deadlock.noneImagined": reliableFifoLinks,
	"deadlock.noneLeft": reliableFifoLinks,
	"deadlock.probesAsInTheBook": reliableFifoLinks,
	"drives.noDataLost": disksSurvive,
	"election.messagesAsInTheBook": timelyAnswers,
	"election.oneLeaderARound": timelyAnswers,
	"exercise.plainValues": anyFault,
	"files.acknowledgedStands": storeDisksSurvive,
	"files.namesHold": storeDisksSurvive,
	"files.noneLost": storeDisksSurvive,
	"files.rightBytes": storeDisksSurvive,
	"gossip.everyoneLearns": {
		...anyFault,
		exceptAt: { nodes: (plan) => running("gossip")(plan).slice(0, 1), kinds: [...crashes, "wipe"] },
	},
	"jobs.effectsOnce": storeDisksSurvive,
	"jobs.rightAnswer": storeDisksSurvive,
	"lamport.answered": { tolerates: [...crashes, ...losses, ...clockFaults, "delay", "duplicate"] },
	"lamport.clockCondition": { tolerates: [...crashes, ...networkFaults, ...clockFaults] },
	"leadership.elected": exerciseFaults,
	"leadership.noSplitBrain": majorityExerciseFaults,
	"leadership.stable": majorityExerciseFaults,
	"maelstrom.consistent": maelstromFaults,
	"maelstrom.progress": maelstromFaults,
	"maelstrom.validReplies": maelstromFaults,
	"membership.agreement": anyFault,
	"membership.noFalseDeath": { tolerates: [...crashes, ...diskFaults, "duplicate", "clock"] },
	"membership.ownWord": anyFault,
	"mutex.everyoneEnters": reliableFifoLinks,
	"mutex.messagesAsInTheBook": reliableFifoLinks,
	"mutex.oneAtATime": anyFault,
	"pair.noLostOrder": pairFaults,
	"pair.oneLeader": pairFaults,
	"pair.oneWriter": pairFaults,
	"payments.answered": exerciseFaults,
	"payments.atMostOnce": exerciseFaults,
	"player.trueFilm": anyFault,
	"program.judge": anyFault,
	"quorum.converges": anyFault,
	"quorum.nothingLost": anyFault,
	"quorum.readsSeeWrites": anyFault,
	"raft.electionSafety": disksSurvive,
	"raft.leaderAppendOnly": disksSurvive,
	"raft.leaderCompleteness": disksSurvive,
	"raft.logMatching": disksSurvive,
	"raft.stateMachineSafety": disksSurvive,
	"register.available": majorityExerciseFaults,
	"register.linearizable": majorityExerciseFaults,
	"register.survivesOneCrash": exerciseFaults,
	"search.complete": anyFault,
	"snapshot.allFinish": reliableFifoLinks,
	"snapshot.markersAsInTheBook": reliableFifoLinks,
	"snapshot.totalConstant": reliableFifoLinks,
	"store.linearizable": disksSurvive,
	"tickets.unique": anyFault,
	"time.boundKept": { tolerates: [...crashes, ...diskFaults, ...networkFaults] },
	"time.skewLimited": { tolerates: ["duplicate", "slowDisk", "fullDisk"] },
};

const modelOf = (invariant: string): FaultModel => required(faultModels[invariant], `the fault model of ${invariant}`);

export interface AimedFault {
	readonly kind: FaultKind;
	/** The nodes that it hits. */
	readonly nodes: readonly string[];
}

/** Whether the service promises the invariant under this fault, with its best settings. */
export function canTolerate(invariant: string, { kind, nodes }: AimedFault, plan: Plan): boolean {
	const { tolerates, exceptAt } = modelOf(invariant);
	const isExcepted = exceptAt?.kinds.includes(kind) && exceptAt.nodes(plan).some(({ name }) => nodes.includes(name));
	return tolerates.includes(kind) && isExcepted !== true;
}

/** Whether the service promises the invariant under this fault, with the settings of this plan. */
export function isInsideModel(invariant: string, fault: AimedFault, plan: Plan): boolean {
	const isGivenUp = findUnsafeSettings(plan).some(
		({ givesUp, under }) => givesUp.includes(invariant) && (under?.includes(fault.kind) ?? true),
	);
	return canTolerate(invariant, fault, plan) && !isGivenUp;
}
